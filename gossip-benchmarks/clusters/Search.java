import io.gossip.Gossip;
import io.gossip.GossipNode;
import io.gossip.benchmarks.common.Child;
import java.io.PrintStream;
import java.util.Map;
import java.util.Scanner;

/** A member of the western cluster that comes and goes. */
public final class Search {

    /** Joins and leaves in turns, at each line of input. */
    public static void main(String[] args) {
        PrintStream answers = Child.answers();
        GossipNode node = null;
        for (Scanner commands = new Scanner(System.in); commands.hasNextLine(); commands.nextLine()) {
            answers.println(System.currentTimeMillis());
            if (node == null) {
                node = Gossip.builder()
                        .name("search-" + System.nanoTime())
                        .bind(Side.WEST.address, 0)
                        .seeds(Side.WEST.seeds())
                        .encryptionKey(Side.WEST.key())
                        .tags(Map.of("service", "search", "port", "80"))
                        .start();
            } else {
                node.close();
                node = null;
            }
        }
    }
}
