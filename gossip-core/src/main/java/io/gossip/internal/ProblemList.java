package io.gossip.internal;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/**
 * An unmodifiable list of warnings in the form that the API returns. It also carries their {@link Problem}s to the
 * starter, so that the kinds need not become API.
 *
 * @param <T> the API's type of a warning
 */
public final class ProblemList<T> extends AbstractList<T> {

    private final List<Problem> problems;
    private final Function<Problem, T> form;

    /**
     * Copies the problems.
     *
     * @param problems in the order of the list
     * @param form turns one into the API's type
     */
    public ProblemList(List<Problem> problems, Function<Problem, T> form) {
        this.problems = List.copyOf(problems);
        this.form = form;
    }

    /**
     * Finds the problems behind warnings.
     *
     * @param warnings the result of {@code Serf.warnings()} or {@code GossipNode.certificateWarnings()}
     * @return one for each warning
     */
    public static List<Problem> behind(List<?> warnings) {
        return warnings.isEmpty() ? List.of() : ((ProblemList<?>) warnings).problems;
    }

    @Override
    public T get(int index) {
        return form.apply(problems.get(index));
    }

    @Override
    public int size() {
        return problems.size();
    }
}
