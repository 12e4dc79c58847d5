package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.bridge.BridgeRules;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.NamedMembers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The fixed terms of a market.
 *
 * @param project {@link #NO_PROJECT} if the market sells a function
 * @param royalty the beneficiary's share of every payment, in millionths
 * @param beneficiary the account owner that gets the royalty, unless {@code chain} is present
 * @param minStake the least stake of a provider, if it is above the law's
 * @param windowMillis how long after a request's deadline its answer can be challenged
 * @param blobPayloads whether inputs and answers may be blobs (MARKET-19)
 * @param members the only providers and jurors; empty if the market is open to all (MARKET-26)
 * @param economy present in every market that was created under rules version 6 or later (MARKET-28)
 */
public record MarketTerms(
        ProcessId project,
        ProcessId court,
        long royalty,
        Hash beneficiary,
        Optional<ChainBeneficiary> chain,
        Amount minStake,
        long answerMillis,
        long windowMillis,
        Optional<SoldFunction> function,
        boolean blobPayloads,
        List<Identity> members,
        Optional<MarketEconomy> economy) {
    /** Stands for the project in the terms of a function's market. No process has this id. */
    public static final ProcessId NO_PROJECT = new ProcessId(Kind.PROJECT, Hash.of(new byte[Hash.SIZE]));

    /** A project's members and its owner. */
    private static final int MAX_MEMBERS = NamedMembers.MAX_MEMBERS + 1;

    private static final long MIN_MILLIS = 1_000;
    private static final long MAX_MILLIS = Duration.ofDays(7).toMillis();

    /** The outage that a payment survives if its lock is about to end. */
    private static final long MARGIN_MILLIS = Duration.ofMinutes(30).toMillis();

    /** Lets the trials end that kept all jurors busy. */
    private static final long RETRIAL_MILLIS = Duration.ofDays(1).toMillis();

    public MarketTerms {
        members = List.copyOf(members);
    }

    /** A market for a function, with blob payloads and without a royalty. */
    public static MarketTerms ofFunction(
            SoldFunction function,
            ProcessId court,
            Hash founder,
            Amount minStake,
            long answerMillis,
            long windowMillis) {
        return new MarketTerms(
                NO_PROJECT,
                court,
                0,
                founder,
                Optional.empty(),
                minStake,
                answerMillis,
                windowMillis,
                Optional.of(function),
                true,
                List.of(),
                Optional.empty());
    }

    /** These terms, with blob payloads if the law has them. */
    public MarketTerms withBlobsIfEnacted(Law law) {
        return new MarketTerms(
                project,
                court,
                royalty,
                beneficiary,
                chain,
                minStake,
                answerMillis,
                windowMillis,
                function,
                RulesFeature.FUNCTION_MARKETS.isEnacted(law),
                members,
                economy);
    }

    /** MARKET-28: the terms that a market gets if it is created with these under the law. */
    public MarketTerms withEconomyIfEnacted(Law law) {
        boolean discount = economy.filter(MarketEconomy::discount).isPresent();
        return withEconomy(
                RulesFeature.PROPORTIONAL_FINES.isEnacted(law)
                        ? Optional.of(new MarketEconomy(NetworkFee.of(law).millionths(), discount))
                        : Optional.empty());
    }

    private MarketTerms withEconomy(Optional<MarketEconomy> term) {
        return new MarketTerms(
                project,
                court,
                royalty,
                beneficiary,
                chain,
                minStake,
                answerMillis,
                windowMillis,
                function,
                blobPayloads,
                members,
                term);
    }

    public MarketTerms withMembers(List<Identity> named) {
        return new MarketTerms(
                project,
                court,
                royalty,
                beneficiary,
                chain,
                minStake,
                answerMillis,
                windowMillis,
                function,
                blobPayloads,
                named,
                economy);
    }

    /** What is withheld from providers' pay and from royalties. */
    public NetworkFee networkFee() {
        return economy.map(term -> new NetworkFee(term.networkFee())).orElse(NetworkFee.NONE);
    }

    /** The provider's part of an answer's cost, before the fee. */
    public Amount lessRoyalty(Amount cost) {
        return cost.minus(cost.share(royalty, Law.WHOLE));
    }

    /** Whether this identity may be a provider or a juror. */
    public boolean admits(Identity who) {
        return members.isEmpty() || members.contains(who);
    }

    /** Empty if the market sells a function. */
    public Optional<ProcessId> soldProject() {
        return function.isPresent() ? Optional.empty() : Optional.of(project);
    }

    /** MARKET-40: what the founder calls the sold function. */
    public Optional<ModelName> modelName() {
        return function.flatMap(SoldFunction::name);
    }

    /** A refusal if these terms need later rules than a network has. */
    public Optional<Refusal> unlessEnacted(Law law) {
        if (modelName().isPresent() && !RulesFeature.MODEL_NAMES.isEnacted(law)) {
            return RulesFeature.MODEL_NAMES.unlessEnacted(law);
        }
        if (economy.isPresent()) {
            return RulesFeature.PROPORTIONAL_FINES.unlessEnacted(law);
        }
        if (!members.isEmpty()) {
            return RulesFeature.CONFIDENTIAL_MARKETS.unlessEnacted(law);
        }
        return function.isPresent() || blobPayloads
                ? RulesFeature.FUNCTION_MARKETS.unlessEnacted(law)
                : Optional.empty();
    }

    /** Why no market can have these terms. */
    public Optional<Refusal> unfit() {
        if (project.kind() != Kind.PROJECT || court.kind() != Kind.COURT) {
            return MarketRules.invalid("the terms lack a project or a court", "name both");
        }
        if (function.isPresent() && !project.equals(NO_PROJECT)) {
            return MarketRules.invalid("the terms name a project and a function", "name one of them");
        }
        if (function.isPresent() && function.get().files().size() > SoldFunction.MAX_FILES) {
            return MarketRules.invalid("the function has too many files", "name at most " + SoldFunction.MAX_FILES);
        }
        if (modelName().filter(claim -> !claim.isWellFormed()).isPresent()) {
            return MarketRules.invalid(
                    "the model's name or revision is malformed", "use up to 200 ASCII letters, digits and _./-");
        }
        if (members.size() > (function.isPresent() ? 0 : MAX_MEMBERS)) {
            return MarketRules.invalid(
                    "the terms name " + members.size() + " members",
                    "name at most " + MAX_MEMBERS + ", and none for a function");
        }
        if (royalty < 0 || royalty >= Law.WHOLE) {
            return MarketRules.invalid("the royalty is out of range", "choose at least 0% and less than 100%");
        }
        if (Math.min(answerMillis, windowMillis) < MIN_MILLIS || Math.max(answerMillis, windowMillis) > MAX_MILLIS) {
            return MarketRules.invalid(
                    "the answer time or the challenge window is out of range", "choose 1 s to 7 days");
        }
        return chain.filter(to -> to.bridge().kind() != BridgeRules.KIND || !EvmWords.isAddress(to.address()))
                .flatMap(to -> MarketRules.invalid(
                        "the beneficiary on the chain is invalid", "name a bridge and a nonzero address of 20 bytes"));
    }

    /** The stake with which a provider can join. */
    public Amount requiredStake(Law law) {
        Amount legal = law.amount(Parameter.PROVIDER_STAKE);
        return minStake.covers(legal) ? minStake : legal;
    }

    /** From a request's deadline to its payment at the latest. The extra quarter lets one payment settle many answers. */
    public long settlementMillis() {
        return windowMillis + windowMillis / 4;
    }

    /** How long an answer can be challenged again after its first trial without a ruling. */
    long retrialMillis() {
        return windowMillis + RETRIAL_MILLIS;
    }

    /** How long a tab's lock must still last when a request is made. */
    public long lockMillis() {
        return answerMillis + settlementMillis() + MARGIN_MILLIS;
    }
}
