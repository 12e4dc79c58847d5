package computer.autonet.adapter.llm;

/** How a judge gets a ruling from an endpoint. */
public enum RulingMethod {
    /** A reason, and then the ruling in words (TRIAL-18). An endpoint that cannot answer in that form is asked for {@link #ONE_TOKEN}. */
    REASONS,
    /** The log-probabilities of one token (TRIAL-10). */
    ONE_TOKEN,
    /** A ruling's number, asked twice with the rulings in opposite orders. */
    BOTH_ORDERS
}
