package io.gossip.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.internal.Secrets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

/** Compares the masking of generated connection strings with Spring Boot's, which goes by the name of a value. */
class ConnectionStringMaskingTest {

    /** @param specials what a password may contain in this syntax, besides letters */
    private record Syntax(String template, String specials) {}

    private static final List<Syntax> SYNTAXES = List.of(
            new Syntax("postgres://ann:%s@database:5432/shop", "@/:?&;= #"),
            new Syntax("https://%s@database/shop", "-_.=%"),
            new Syntax("https://%s:x-oauth-basic@database/shop", "-_."),
            new Syntax("jdbc:mysql://database:3306/shop?password=%s&user=ann", "@/:;= "),
            new Syntax("jdbc:sqlserver://database:1433;password={%s};user=ann", "@/:;=& "),
            new Syntax("jdbc:db2://database:50000/shop:password=%s;user=ann;", "@/:="),
            new Syntax("Password=%s;Server=database", "@/:&? "),
            new Syntax("Server=database; Pwd = \"%s\"; User Id=ann", "@/:;=&' "),
            new Syntax("AccountName=database;AccountKey=%s", "+/="),
            new Syntax("database:6379,password=%s", "+/=@"),
            new Syntax("host=database password=%s user=ann", "@/:&?"),
            new Syntax("password='%s' host=database", "@/:;=& "),
            new Syntax("ann/%s@database", "_$#@/"),
            new Syntax("jdbc:oracle:thin:ann/\"%s\"@//database:1521/shop", "@/:;= "),
            new Syntax("ann:%s@tcp(database:3306)/shop", "@/:;= "));

    private static final List<String> NAMES =
            List.of("db", "dsn", "connection", "db-url", "uri", "address", "db-secret", "credentials");

    @Test
    void noPartOfAPasswordIsShownWhetherSpringBootHidesItOrNot() {
        SanitizingFunction boot = SanitizingFunction.sanitizeValue().ifLikelySensitive();
        Random random = new Random(1);
        int strings = 10_000;
        int shownByBoot = 0;
        for (int i = 0; i < strings; i++) {
            Syntax syntax = SYNTAXES.get(random.nextInt(SYNTAXES.size()));
            String name = NAMES.get(random.nextInt(NAMES.size()));
            String value = syntax.template.replace("%s", password(random, syntax.specials));

            assertThat(Secrets.mask(name, value)).as("%s: %s", name, value).doesNotContain("Z");
            assertThat(Secrets.mask("db", value)).as("the host of %s", value).contains("database");
            if (value.equals(boot.applyUnlessFiltered(new SanitizableData(null, name, value))
                    .getValue())) {
                shownByBoot++;
            }
        }
        System.out.printf("Spring Boot shows %d of %d passwords%n", shownByBoot, strings);
        assertThat(shownByBoot).as("names that Spring Boot hides, and others").isStrictlyBetween(0, strings);
    }

    /** Each part has the letter Z, which no template has. */
    private static String password(Random random, String specials) {
        return random.ints(random.nextInt(6), 0, specials.length())
                .mapToObj(index -> specials.charAt(index) + "Z" + index)
                .collect(Collectors.joining("", "Z", ""));
    }
}
