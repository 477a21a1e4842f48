import io.gossip.benchmarks.common.Child;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Imports billing five times, through five addresses of the same two exporters, and breaks four of these links at once. */
public final class BadLink {

    private static final int INSTANCES = 2;

    /** An import, and a caller that has it as its fallback. */
    private static final class Import {
        final String name;
        final String address;
        final String fault;
        int fewest = INSTANCES;
        int looks;
        int staleLooks;
        int changes;
        boolean stale;
        long firstStale;
        long lastStale;

        Import(String name, int host, String fault) {
            this.name = name;
            this.address = "10.0.2." + host;
            this.fault = fault;
        }

        void look(Child callers, boolean counts) throws Exception {
            String[] listed = callers.ask("list " + name + " billing-" + name).split(" ");
            fewest = Math.min(fewest, Integer.parseInt(listed[0]));
            boolean before = stale;
            stale = !listed[1].equals("0");
            changes += stale && !before ? 1 : 0;
            looks += counts ? 1 : 0;
            if (stale) {
                staleLooks += counts ? 1 : 0;
                lastStale = System.currentTimeMillis();
                firstStale = firstStale == 0 ? lastStale : firstStale;
            }
        }
    }

    /** The argument is the duration of the faults in seconds. */
    public static void main(String[] args) throws Exception {
        List<Import> imports = List.of(
                new Import("sound", 1, "50"),
                new Import("cut", 2, "cut"),
                new Import("frozen", 3, "frozen"),
                new Import("slow", 4, "1000"),
                new Import("slower", 5, "2500"));
        Child link = Side.link();
        Child callers = start(imports);
        Thread.sleep(15_000);
        long began = System.currentTimeMillis();
        Thread.sleep(30_000);
        long broken = System.currentTimeMillis();
        for (Import one : imports) {
            link.ask(one.address + " " + one.fault);
        }
        watch(imports, callers, Integer.parseInt(args[0]), true);
        long mended = System.currentTimeMillis();
        for (Import one : imports) {
            link.ask(one.address + " 50");
        }
        watch(imports, callers, 30, false);

        List<Call> all = Call.since(began, callers);
        Samples.print("| link | calls | failed | remote | GET before, median (99 %%) | meanwhile |"
                + " fewest instances | stale after | times | share | fresh after |");
        for (Import one : imports) {
            List<Call> calls = all.stream().filter(call -> call.caller().equals(one.name) && call.began() >= broken).toList();
            Samples.print("| %s | %,d | %d | %d | %s | %s | %d of %d | %s | %d | %.0f %% | %s |",
                    one.name, calls.size(), calls.stream().filter(Call::failed).count(),
                    calls.stream().filter(call -> call.answeredBy(Side.WEST)).count(),
                    latency(all, one, began, broken), latency(all, one, broken, mended), one.fewest, INSTANCES,
                    one.changes == 0 ? "–" : (one.firstStale - broken) / 100 / 10.0 + " s", one.changes, 100.0 * one.staleLooks / one.looks,
                    one.stale ? "over 30 s" : one.lastStale < mended ? "–" : (one.lastStale - mended) / 100 / 10.0 + " s");
        }
        System.exit(0);
    }

    private static Child start(List<Import> imports) throws Exception {
        List<String> options = new ArrayList<>();
        imports.forEach(one -> options.addAll(Side.imports(one.name, "billing", one.address + ":7990", one.address + ":7991")));
        for (int i = 0; i < 2; i++) {
            Side.WEST.agent(i, false, List.of());
            Side.EAST.agent(i, false, options);
        }
        for (int i = 0; i < INSTANCES; i++) {
            Side.WEST.instance(i);
            Side.EAST.instance(i);
        }
        Child callers = Side.EAST.java("callers", Callers.class, List.of());
        for (Import one : imports) {
            List<String> fallback = List.of("--gossip.loadbalancer.fallbacks.billing=billing-" + one.name);
            callers.ask("start " + one.name + " " + String.join(" ", Side.EAST.options(7960 + imports.indexOf(one), fallback)));
            callers.ask("await billing-" + one.name + " " + INSTANCES);
        }
        for (Import one : imports) {
            callers.ask("call " + one.name + " billing 15");
        }
        return callers;
    }

    private static void watch(List<Import> imports, Child callers, int seconds, boolean broken) throws Exception {
        for (long end = System.currentTimeMillis() + seconds * 1000L; System.currentTimeMillis() < end; Thread.sleep(100)) {
            for (Import one : imports) {
                one.look(callers, broken);
            }
        }
    }

    private static String latency(List<Call> calls, Import one, long from, long to) {
        Samples millis = new Samples();
        calls.stream()
                .filter(call -> call.caller().equals(one.name) && !call.post() && call.began() >= from && call.began() < to)
                .forEach(call -> millis.add(call.micros() / 1e3));
        return String.format(Locale.ROOT, "%.1f ms (%.1f ms)", millis.quantile(0.5), millis.quantile(0.99));
    }
}
