package computer.autonet.protocol.law;

import computer.autonet.base.Amount;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What every process of a network decides by at one time: versions and parameters as one value (LAW-01).
 *
 * @param changed by label, what differs from the defaults; a parameter at its default is never among them, so that equal laws
 *     have equal bytes, also after the program has learned new parameters
 */
public record Law(SortedMap<String, Long> changed) {
    /** A share of one, in millionths. */
    public static final long WHOLE = 1_000_000;

    private static final List<Parameter> PAY =
            List.of(Parameter.SOLVER_PAY, Parameter.COORDINATOR_PAY, Parameter.PROPOSER_PAY, Parameter.AGGREGATOR_PAY);

    /** Every parameter at its default. */
    public static final Law FIRST = new Law(Tables.empty());

    /** @throws IllegalArgumentException if a parameter is unknown, of later rules, out of bounds or at its default */
    public Law {
        changed = Tables.copyOf(changed);
        long rules = changed.getOrDefault(Parameter.RULES_VERSION.label(), Parameter.RULES_VERSION.byDefault());
        changed.forEach((label, value) -> requireFit(label, value, rules));
        long paid = 0;
        for (Parameter pay : PAY) {
            paid += changed.getOrDefault(pay.label(), pay.byDefault());
        }
        if (paid > WHOLE) {
            throw new IllegalArgumentException("the shares of a round's pay add up to " + Unit.SHARE.write(paid)
                    + ": lower one of " + PAY.stream().map(Parameter::label).toList());
        }
        if (changed.getOrDefault(Parameter.SHORTEST_PHASE.label(), Parameter.SHORTEST_PHASE.byDefault())
                > changed.getOrDefault(Parameter.LONGEST_PHASE.label(), Parameter.LONGEST_PHASE.byDefault())) {
            throw new IllegalArgumentException(
                    "the shortest phase is longer than the longest: lower " + Parameter.SHORTEST_PHASE.label());
        }
    }

    private static void requireFit(String label, long value, long rules) {
        Parameter parameter = named(label);
        if (parameter.since() > rules) {
            throw new IllegalArgumentException(label + " came with version " + parameter.since()
                    + " of the rules, and this law names version " + rules);
        }
        if (value < parameter.least() || value > parameter.most()) {
            throw new IllegalArgumentException(label + " lies between " + parameter.write(parameter.least()) + " and "
                    + parameter.write(parameter.most()) + ", not at " + value);
        }
        if (value == parameter.byDefault()) {
            throw new IllegalArgumentException(label + " is at its default, and a law names only what differs");
        }
    }

    /** @throws IllegalArgumentException if there is none of this name */
    private static Parameter named(String label) {
        return Parameter.ofLabel(label).orElseThrow(() -> unknown(label));
    }

    /** The error for a parameter that this program lacks. */
    public static IllegalArgumentException unknown(String label) {
        return new IllegalArgumentException("this program knows no parameter '" + label
                + "' of the law: correct the name, or install a release of Autonet that has it");
    }

    /**
     * The law in which these parameters have these values.
     *
     * @param values by label
     * @throws IllegalArgumentException if one is unknown or out of bounds, or they do not go together
     */
    public Law with(Map<String, Long> values) {
        var next = new TreeMap<String, Long>(changed);
        values.forEach((label, value) -> {
            if (value == named(label).byDefault()) {
                next.remove(label);
            } else {
                next.put(label, value);
            }
        });
        return new Law(next);
    }

    public Law with(Parameter parameter, long value) {
        return with(Map.of(parameter.label(), value));
    }

    /** In the parameter's unit. */
    public long get(Parameter parameter) {
        return changed.getOrDefault(parameter.label(), parameter.byDefault());
    }

    public int count(Parameter parameter) {
        return Math.toIntExact(get(parameter));
    }

    /** An amount's part that a parameter of unit {@link Unit#SHARE} names, rounded down. */
    public Amount share(Parameter parameter, Amount whole) {
        return whole.share(get(parameter), WHOLE);
    }

    /** Of a parameter of unit {@link Unit#ATN}. */
    public Amount amount(Parameter parameter) {
        return Unit.amount(get(parameter));
    }

    public int rulesVersion() {
        return count(Parameter.RULES_VERSION);
    }

    /** Whether its version of the rules reads this parameter (LAW-08). */
    public boolean has(Parameter parameter) {
        return parameter.since() <= rulesVersion();
    }

    public int constitutionVersion() {
        return count(Parameter.CONSTITUTION_VERSION);
    }

    /** STAKE-01. */
    public Amount minimumStake(Role role) {
        return amount(
                switch (role) {
                    case PROPOSER -> Parameter.PROPOSER_STAKE;
                    case SOLVER -> Parameter.SOLVER_STAKE;
                    case COORDINATOR -> Parameter.COORDINATOR_STAKE;
                    case AGGREGATOR -> Parameter.AGGREGATOR_STAKE;
                });
    }

    /** STAKE-02: how long a stake stays locked from the moment it was locked, before the network's time divisor. */
    public long lockMillis(Role role) {
        return get(
                switch (role) {
                    case PROPOSER -> Parameter.PROPOSER_LOCK;
                    case SOLVER -> Parameter.SOLVER_LOCK;
                    case COORDINATOR -> Parameter.COORDINATOR_LOCK;
                    case AGGREGATOR -> Parameter.AGGREGATOR_LOCK;
                });
    }

    /** LAW-02: what stands for this law in a network's id. */
    public Hash hash() {
        List<Hash> fields = new ArrayList<>();
        changed.forEach((label, value) -> fields.add(Commitment.tagged("autonet/law/parameter/1")
                .with(label)
                .with(value)
                .hash()));
        return Commitment.tagged("autonet/law/1").withAll(fields).hash();
    }

    /** Stands in findings and refusals. */
    @Override
    public String toString() {
        var text = new StringBuilder("the law with rules version ")
                .append(rulesVersion())
                .append(" and constitution version ")
                .append(constitutionVersion());
        changed.forEach((label, value) -> {
            if (!label.endsWith("-version")) {
                text.append(", ").append(label).append(' ').append(named(label).write(value));
            }
        });
        return text.toString();
    }
}
