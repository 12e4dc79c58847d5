package computer.autonet.protocol.earnings;

/** Why an account earned or lost money. The names are part of the public API. */
public enum Reason {
    SOLVER_PAY(false, "Solver"),
    COORDINATOR_PAY(false, "Coordinator"),
    AGGREGATOR_PAY(false, "Aggregator"),
    PROPOSER_PAY(false, "Proposer"),
    BOUNTY(false, "Share of another's penalty"),
    MARKET_PAY(false, "Answers or royalties"),
    STORAGE_PAY(false, "Storage"),
    HOSTING_PAY(false, "Hosting"),
    JUROR_PAY(false, "Juror"),
    PROBLEM_PAY(false, "Problem solved"),
    VALIDATOR_PAY(false, "Validator"),

    MISSED_DEADLINE(true, "Missed a deadline, or sent work that nobody could read"),
    FORGED_TRAINING(true, "A replay of the training gave a different result"),
    FAILED_APPEAL(true, "Appealed against a conviction and lost"),
    FALSE_RESULT(true, "Signed a vote or an average that the other members showed to be false"),
    OUTLIER_SET(true, "Supplied a held-out set that disagreed with the others"),
    COPIED_ERROR(true, "Approved an update with a planted error, so did not replay it"),
    FALSE_ACCUSATION(true, "Accused an update that a panel found correct"),
    APPROVED_FORGERY(true, "Approved an update that a panel found forged"),
    DAMAGES(true, "Paid the workers of a round that was withdrawn because of its forged update"),
    CONVICTED(true, "A court upheld a challenge of its work"),
    WITHHELD_EVIDENCE(true, "Withheld data that a court needed"),
    MISSED_REQUEST(true, "Did not answer a request in time"),
    MISSED_AUDIT(true, "Did not prove in time that it still stores its shards"),
    MISSED_BEACON(true, "Did not contribute to a beacon in time, as a validator"),
    FALSE_OBJECTION(true, "Objected to a checkpoint that the other validators agreed on"),
    OUTVOTED_JUROR(true, "Voted against the final ruling as a juror, or did not vote"),
    WRONG_ANSWER(true, "Gave a wrong answer to a problem, or none"),
    LOST_BOND(true, "Lost a dispute about a program's result"),
    FALSE_REPORT(true, "Reported a project that respects the constitution");

    private final boolean penalty;
    private final String description;

    Reason(boolean penalty, String description) {
        this.penalty = penalty;
        this.description = description;
    }

    public boolean isPenalty() {
        return penalty;
    }

    public String description() {
        return description;
    }
}
