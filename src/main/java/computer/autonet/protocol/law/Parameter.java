package computer.autonet.protocol.law;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * Everything that a network can set and its constitution can change, with default and bounds (LAW-01). A parameter keeps its
 * name and its default for ever: what a law does not name has the default, also in logs that are replayed years later. One that
 * is added after a release names as its last argument the version of the rules that it came with (LAW-08).
 */
public enum Parameter {
    /** By which rules every process decides. */
    RULES_VERSION(Unit.NUMBER, 1, 1, 1_000_000),
    /** By which constitution the guard judges. */
    CONSTITUTION_VERSION(Unit.NUMBER, 1, 1, 1_000_000),

    /** The least that a proposer locks for a project. */
    PROPOSER_STAKE(Unit.ATN, atn(100), atn(1), atn(1_000_000)),
    SOLVER_STAKE(Unit.ATN, atn(50), atn(1), atn(1_000_000)),
    COORDINATOR_STAKE(Unit.ATN, atn(500), atn(1), atn(1_000_000)),
    AGGREGATOR_STAKE(Unit.ATN, atn(1_000), atn(1), atn(1_000_000)),

    /** How long that stays locked, before the network's time divisor. */
    PROPOSER_LOCK(Unit.TIME, days(7), days(1), days(365)),
    SOLVER_LOCK(Unit.TIME, days(3), days(1), days(365)),
    COORDINATOR_LOCK(Unit.TIME, days(14), days(1), days(365)),
    AGGREGATOR_LOCK(Unit.TIME, days(14), days(1), days(365)),
    /** Of the least stake for a role, what a member must still have to be drawn (PROJ-04). */
    STAKE_LEFT(Unit.SHARE, percent(90), percent(1), percent(100)),

    /** A round's reward by role; together at most all of it, and what is left stays in the project's escrow. */
    SOLVER_PAY(Unit.SHARE, percent(60), percent(1), percent(100)),
    /** The least work-pay or private-weight that a project can offer its solvers (PROJ-32). */
    LEAST_OFFER(Unit.SHARE, percent(25), percent(1), percent(50)),
    COORDINATOR_PAY(Unit.SHARE, percent(25), percent(1), percent(100)),
    PROPOSER_PAY(Unit.SHARE, percent(10), 0, percent(100)),
    AGGREGATOR_PAY(Unit.SHARE, percent(5), 0, percent(100)),

    /** What silence costs of a stake. Nobody can prove who held a message back, so it is never more than one percent. */
    SILENCE_CHARGE(Unit.SHARE, percent(1), 0, percent(1)),
    /** Of the stake of a member that signed something false (PROJ-23). */
    FORGERY_SLASH(Unit.SHARE, percent(10), 0, percent(100)),

    /** Of a round's reward: what a proposer stakes at least, and loses for a truth that is unlike the others' (STAKE-04). */
    TRUTH_BOND(Unit.SHARE, percent(10), 0, percent(100)),

    /** What an update, or an average, may lose more than the base before it counts as harmful (tau), in micro-nats. */
    SCORE_TOLERANCE(Unit.LOSS, 10_000, 0, 10_000_000),
    /** From which score on an update earns all that it can, in micro-nats; more where most score more. */
    FULL_SCORE(Unit.LOSS, 3_000, 1, 10_000_000),
    /** How many standard errors of its measurement are taken off a score. */
    SCORE_ERRORS(Unit.NUMBER, 2, 0, 10),
    /** How much the base may lose on a held-out set, of its median loss over the sets; more, and the set does not count. */
    ODD_TRUTH(Unit.SHARE, percent(200), percent(101), percent(10_000)),
    /** How far a coordinator's score may lie from the median. */
    VOTE_TOLERANCE(Unit.SHARE, 2_000, 1, percent(100)),
    /** In a held-out set; every coordinator measures several models on all of them while the others wait. */
    TRUTH_EXAMPLES(Unit.NUMBER, 2_000, 10, 65_536),
    /** Yuma's kappa, in 65535ths: more than this share of stake must back a weight. */
    YUMA_MAJORITY(Unit.WEIGHT, 32_768, 32_768, 65_534),
    /** How much of the old bonds remains after a round: one without Yuma's alpha. */
    YUMA_KEPT_BONDS(Unit.SHARE, percent(90), 0, percent(100)),

    /** The bounds of each phase of a round. */
    SHORTEST_PHASE(Unit.TIME, 500, 100, 60_000),
    LONGEST_PHASE(Unit.TIME, days(7), 60_000, days(90)),
    /** Members of one project. */
    MEMBERS(Unit.NUMBER, 10_000, 16, 10_000),
    /** Solvers drawn for one round. */
    SOLVERS(Unit.NUMBER, 64, 1, 64),
    /** Seats of one committee. */
    COORDINATORS(Unit.NUMBER, 64, 3, 64),
    /** Committees that may be drawn for one attempt. */
    COMMITTEES(Unit.NUMBER, 2, 1, 2),
    /** Drawn per attempt to compute its model; the first of them that delivers is paid (AGG-05). */
    AGGREGATORS(Unit.NUMBER, 3, 1, 64),
    /**
     * The most coordinators that are called when an average is disputed (AGG-07): each of them reads every accepted update. With
     * fewer than 64, the lots of DRAW-08 would too often give a minority of the stake the last word.
     */
    RESERVES(Unit.NUMBER, 128, 64, 512),

    /** The least that a member of the network's committee locks, and for how long, before the network's time divisor. */
    COMMITTEE_STAKE(Unit.ATN, atn(500), atn(1), atn(1_000_000)),
    COMMITTEE_LOCK(Unit.TIME, days(14), days(1), days(365)),
    /** Members of the committee; a contract checks the signatures of at most 100. */
    COMMITTEE_MEMBERS(Unit.NUMBER, 100, 16, 100),
    /** Members that must be there before a beacon is made; two, so that a network of three nodes can lose one. */
    BEACON_MEMBERS(Unit.NUMBER, 2, 1, 64),
    /** How many of them must hand in their outputs. */
    BEACON_QUORUM(Unit.SHARE, 666_666, 500_001, percent(100)),
    /** How long the others are waited for. */
    BEACON_TIME(Unit.TIME, 20_000, 1_000, days(1)),
    /** After this time the members that are there make a beacon without the quorum. */
    BEACON_PATIENCE(Unit.TIME, days(1), 60_000, days(90)),

    /** The least that a node outside of the cluster locks for its place in the overlay, and for how long, as above. */
    PROVIDER_STAKE(Unit.ATN, atn(100), atn(1), atn(1_000_000)),
    PROVIDER_LOCK(Unit.TIME, days(30), days(1), days(365)),

    /** From one certificate to the next, at least. */
    CERTIFICATE_PAUSE(Unit.TIME, 10_000, 1_000, days(1)),
    /** How long members are waited for that have not checked a proposed certificate. */
    CERTIFICATE_TIME(Unit.TIME, 20_000, 1_000, days(1)),
    /** Members that judge each log again before it is certified. */
    CERTIFICATE_JUDGES(Unit.NUMBER, 3, 1, 100),
    /** How long what has happened may wait for a certificate before no new rounds begin (CERT-13). */
    HEARTBEAT(Unit.TIME, 600_000, 60_000, days(7)),

    /** The least that somebody sends to an account for the first time: what the row costs that is kept about it for good. */
    FIRST_PAYMENT(Unit.ATN, 1_000, 0, atn(1_000)),
    /** Withheld from earnings, for the validators (FEE-01). */
    NETWORK_FEE(Unit.SHARE, percent(2), 0, percent(10), 6),
    /** The shortest time between two payouts to the validators, before the network's time divisor (FEE-04). */
    PAYOUT_INTERVAL(Unit.TIME, 3_600_000, 1_000, days(30), 6),
    /** What an account pays for each process that it creates (ACC-25). */
    CREATION_PRICE(Unit.ATN, 0, 0, atn(1_000), 6),
    /** What it costs to put an amendment before the guardians, for all but themselves. */
    AMENDMENT_FEE(Unit.ATN, atn(10), 0, atn(1_000_000)),
    /** What a false report of a project costs (REPORT-05). */
    REPORT_BOND(Unit.ATN, atn(20), atn(1), atn(1_000_000), 5),
    /** The time for statements on a report, and for its appeal, before the network's time divisor. */
    REPORT_TIME(Unit.TIME, days(1), 1_000, days(14), 5),
    /** The time that named jurors have to commit their votes on a report, and again to reveal them. */
    REPORT_VOTE_TIME(Unit.TIME, days(3), 1_000, days(14), 5),
    /** The most steps of a training that anybody does in a second; terms that ask for more cannot be met. */
    TRAINING_SPEED(Unit.NUMBER, 20_000, 1_000, 1_000_000_000),
    /** Pixels on which every coordinator measures a model in a second, at least; a held-out set is no larger than they can bear. */
    MEASURING_SPEED(Unit.NUMBER, 1_000_000, 10_000, 1_000_000_000_000L),

    /** Audits in a row that a keeper of blobs may miss before others can have its place (AGREE-07). */
    AUDIT_SILENCES(Unit.NUMBER, 3, 1, 100),

    /** What a program may spend on one message: some seconds of an interpreted language. */
    PROGRAM_GAS(Unit.NUMBER, 1_000_000_000L, 1_000_000, 1_000_000_000_000L),
    /** What each program may spend in an hour without paying. */
    PROGRAM_HOURLY_GAS(Unit.NUMBER, 20_000_000_000L, 0, 1_000_000_000_000_000L),
    /** How much of it an ATN buys. */
    GAS_PER_ATN(Unit.NUMBER, 1_000_000_000_000L, 1_000_000, 1_000_000_000_000_000L),

    /** How many of all guardians adopt an amendment. */
    ADOPTION(Unit.SHARE, percent(95), 500_001, percent(100)),
    /** How much of all ATN of genesis members must have locked to decide about the constitution in the guardians' place. */
    MEMBERS_STAKE(Unit.SHARE, percent(10), percent(1), percent(100)),
    /** How long after its adoption a change of the law is in force. Hosts write for half of it without hearing (LAW-06). */
    ENACTMENT_NOTICE(Unit.TIME, days(7), 20_000, days(90)),

    /** A deadline's tick that is logged later than this shows that the host was away. */
    TICK_GRACE(Unit.TIME, 2_000, 500, 60_000),
    /** How far the clocks of two hosts may differ before one does not take the other's messages at once (PROC-25). */
    CLOCK_SKEW(Unit.TIME, 10_000, 1_000, 600_000),
    /** How far an entry may be stamped after the certificate that it names (PROC-30). */
    STAMP_LEAD(Unit.TIME, 21_600_000, 10_000, days(7));

    private final Unit unit;
    private final long byDefault;
    private final long least;
    private final long most;
    private final int since;

    Parameter(Unit unit, long byDefault, long least, long most) {
        this(unit, byDefault, least, most, 1);
    }

    Parameter(Unit unit, long byDefault, long least, long most, int since) {
        this.since = since;
        this.unit = unit;
        this.byDefault = byDefault;
        this.least = least;
        this.most = most;
    }

    private static long atn(long tokens) {
        return tokens * 1_000_000;
    }

    private static long days(long days) {
        return days * 86_400_000;
    }

    private static long percent(long percent) {
        return percent * 10_000;
    }

    /** The name that logs, files and people use, such as {@code solver-stake}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Parameter> ofLabel(String label) {
        return Arrays.stream(values()).filter(p -> p.label().equals(label)).findFirst();
    }

    public Unit unit() {
        return unit;
    }

    public long byDefault() {
        return byDefault;
    }

    public long least() {
        return least;
    }

    public long most() {
        return most;
    }

    /** The first version of the rules that reads it. */
    public int since() {
        return since;
    }

    public String write(long value) {
        return unit.write(value);
    }
}
