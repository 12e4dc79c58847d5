package computer.autonet.protocol.process;

import computer.autonet.protocol.law.Law;
import java.util.Optional;

/**
 * The table of what each rules version adds (PROC-15). Other code asks for a feature and never compares version numbers. Refusals
 * can appear in journals, so a released row never changes.
 */
public enum RulesFeature {
    ARCHIVED_HISTORY(4, "the removal of old rows from bridges, courts and programs"),
    AUTO_IDS(2, "an Auto ID"),
    BOND_PRUNING(4, "pruning of a coordinator's bonds"),
    BOOSTED_TREES(3, "a model of boosted trees"),
    BOUND_VOTES(5, "a check of the digest that a vote names"),
    BOUNDED_HISTORY(3, "pruning of settled history"),
    BOUNTIES(5, "a bounty"),
    BOUNTY_FLOORS(6, "a bounty with a floor"),
    BRIDGES(2, "a bridge"),
    CANCELLATION(5, "cancelling a project during a round"),
    CHALLENGES(2, "challenges", Wording.PLURAL_TERMS),
    CHARTER_JUDGES(2, "a charter with judges"),
    CITED_AMENDMENTS(5, "a review against the adopted amendments"),
    COMPLETE_CHECKPOINTS(5, "a check that an export has all checkpoints"),
    CONFIDENTIAL_MARKETS(5, "a market for a confidential model"),
    CONFIDENTIAL_PROJECTS(3, "a confidential project"),
    CONFIRMED_CHECKPOINTS(4, "the confirmation of a stale checkpoint"),
    CREATION_PRICE(6, "a price for creating a process"),
    DEPLOYMENTS(2, "a deployment"),
    DISTINCT_ENTRIES(3, "a check for repeated entries"),
    DRAWABLE_MEMBERS(3, "a check that a member can be drawn"),
    EXCUSED_JURORS(5, "the protection of outvoted jurors in a challenge"),
    FAIR_REPORTS(6, "a report that is free if it is upheld"),
    FAST_SALES(7, "a raise of a provider's stake, or an acknowledgement of answers"),
    FEDERATIONS(3, "a federation"),
    FUNCTION_MARKETS(5, "a market for a function or with payloads in blobs"),
    HEAD_START(4, "a head start for solvers"),
    HELD_OUT_SPEED_LIMIT(6, "a speed limit for the largest held-out sets"),
    IDLE_CHECKPOINTS(5, "a checkpoint of an idle network"),
    HYBRID_SIGNATURES(5, "a hybrid key"),
    JOINING_TIME(4, "a joining time"),
    JUDGED_IMAGES(3, "an image for language-model judges"),
    MARKET_REMEDIES(3, "a repeated challenge, or the recovery of royalties and debts"),
    MARKETS(2, "a market"),
    MODEL_MANIFESTS(2, "this model", Wording.MODEL),
    MODEL_NAMES(7, "a model's name in a market's terms"),
    MODEL_REVIEWS(3, "a review of a model"),
    NETWORK_COURT(5, "the network's own court"),
    NETWORK_FEE(6, "a fee for validators"),
    OUTAGE_RELIEF(6, "relief for deadlines that were missed during an outage"),
    ORGANISATION_PROJECTS(5, "a project that an organisation owns"),
    OWNER_DATA(2, "owner-supplied data", Wording.SINGULAR_TERM),
    PROJECT_REPORTS(5, "a report of a project"),
    PROPORTIONAL_FINES(6, "a fine in proportion to the missed work"),
    PROPOSAL_REVIEWS(2, "a review by language models"),
    REPLAYABLE_JUDGES(6, "a court with one replayable model"),
    REPUTATION(6, "a provider's record across markets"),
    REVOKED_AGENTS(4, "a link from a voting agent to its Auto ID"),
    REVOKED_VOTERS(3, "a link to an Auto ID"),
    ROUND_REMEDIES(3, "relief for honest participants of a round"),
    ROUND_REPORTS(2, "a report of a round's metric"),
    ROW_COMMITMENTS(7, "a receipt or a private challenge"),
    SAFEGUARDS(2, "forced errors, challenges, robust aggregation and consortia", Wording.PLURAL_TERMS),
    SCALING(3, "training with checkers, a quorum, early stopping or an outer optimiser"),
    STAKE_REUSE(4, "reuse of a released stake"),
    STRICT_MODULES(3, "strict validation of a program's module"),
    TASK_PROPOSERS(3, "training with proposers of tasks"),
    VALIDATOR_RESTARTS(7, "a validator's restart without a loss of its seat"),
    VOTING_TIME(4, "an expected time for votes");

    /** The version of new networks. Once it is released, a new feature needs the next one. */
    public static final int LATEST_VERSION = 7;

    private static final String UPGRADE =
            "upgrade every node, then have the guardians adopt: autonet law propose --title Upgrade rules-version=%s";

    /** New features use {@link #STANDARD}; the others keep the texts that stored logs have, because refusals are journalled and hashed. */
    private enum Wording {
        STANDARD(Code.WRONG_PHASE, "%s needs version %s of the rules, and the network has version %s", UPGRADE),
        SINGULAR_TERM(
                Code.INVALID_ARGUMENT, "%s needs version %s of the rules, and this network is at version %s", UPGRADE),
        PLURAL_TERMS(
                Code.INVALID_ARGUMENT, "%s need version %s of the rules, and this network is at version %s", UPGRADE),
        MODEL(
                Code.INVALID_ARGUMENT,
                "%s needs rules version %s, and the network has version %s",
                "ask its guardians to enact rules-version=%s with law propose");

        private final Code code;
        private final String detail;
        private final String remedy;

        Wording(Code code, String detail, String remedy) {
            this.code = code;
            this.detail = detail;
            this.remedy = remedy;
        }
    }

    private final int since;
    private final String subject;
    private final Wording wording;

    RulesFeature(int since, String subject) {
        this(since, subject, Wording.STANDARD);
    }

    RulesFeature(int since, String subject, Wording wording) {
        this.since = since;
        this.subject = subject;
        this.wording = wording;
    }

    public boolean isEnacted(Law law) {
        return law.rulesVersion() >= since;
    }

    /** Returns a refusal if the network lacks this feature. Its remedy names the next version, as none can be skipped (LAW-03). */
    public Optional<Refusal> unlessEnacted(Law law) {
        return unlessEnacted(law, subject);
    }

    /** The same refusal, with another name for the feature. */
    public Optional<Refusal> unlessEnacted(Law law, String name) {
        int current = law.rulesVersion();
        return isEnacted(law)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        wording.code,
                        wording.detail.formatted(name, since, current),
                        wording.remedy.formatted(current + 1)));
    }
}
