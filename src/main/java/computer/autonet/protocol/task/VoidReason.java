package computer.autonet.protocol.task;

/** Why an attempt at a round came to nothing. */
public enum VoidReason {
    NO_TRUTH("too few proposers revealed a readable held-out set"),
    NO_COMMITMENT("no solver committed to an update"),
    NO_SOLUTION("no solver revealed a readable update"),
    NO_COMMITTEE("not enough coordinators could be seated"),
    UNDECIDED("two committees in turn revealed too few votes, or did not agree"),
    NOT_CERTIFIED("no aggregator produced the average that the committee certifies"),
    LAPSED("a process that the attempt needed did not answer"),
    NO_DATA("the owner's data or model is missing or malformed"),
    CHALLENGE_UPHELD("a challenge of an earlier round was upheld");

    private final String meaning;

    VoidReason(String meaning) {
        this.meaning = meaning;
    }

    /** The same for people. */
    public String meaning() {
        return meaning;
    }

    /** What became of the attempt, with this name and what it means. */
    public String outcome() {
        return "void (" + this + "): " + meaning;
    }
}
