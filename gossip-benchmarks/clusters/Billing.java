import io.gossip.benchmarks.common.Child;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** An instance of the service that is called. It answers with its side. */
@EnableAutoConfiguration
@RestController
public class Billing {

    /** Has a line for each POST that any instance has begun. */
    static final String POSTS = "posts.txt";

    private final FileOutputStream posts = new FileOutputStream(POSTS, true);
    private final String side;

    Billing(@Value("${side}") String side) throws IOException {
        this.side = side;
    }

    /** Prints a line once it serves. */
    public static void main(String[] args) {
        PrintStream answers = Child.answers();
        System.setProperty("spring.mvc.servlet.load-on-startup", "1");
        SpringApplication.run(Billing.class, args);
        answers.println();
    }

    @GetMapping("/")
    String get() {
        return side;
    }

    /** Takes long enough for each kill to interrupt some. */
    @PostMapping("/")
    String post(@RequestParam String id) throws Exception {
        posts.write((id + "\n").getBytes());
        Thread.sleep(100);
        return side;
    }
}
