import io.gossip.benchmarks.common.Child;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** @param answer the side that has answered, or FAILED */
record Call(String caller, boolean post, long began, long micros, String answer) {

    static final String FAILED = "failed";

    /** The calls of a process of {@link Callers} that began at that time or later, and have ended. */
    static List<Call> since(long millis, Child callers) throws IOException {
        return Stream.of(callers.ask("calls " + millis).split(";"))
                .filter(text -> !text.isEmpty())
                .map(text -> text.split(" "))
                .map(is -> new Call(is[0], Boolean.parseBoolean(is[1]), Long.parseLong(is[2]), Long.parseLong(is[3]), is[4]))
                .toList();
    }

    String text() {
        return caller + " " + post + " " + began + " " + micros + " " + answer;
    }

    boolean failed() {
        return answer.equals(FAILED);
    }

    boolean answeredBy(Side side) {
        return answer.equals(side.name());
    }
}
