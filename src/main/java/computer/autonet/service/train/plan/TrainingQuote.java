package computer.autonet.service.train.plan;

import computer.autonet.base.Amount;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.codec.RefusalWording;
import computer.autonet.engine.work.training.timing.DutyTimes;
import computer.autonet.engine.work.training.timing.TimeLimit;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.search.SearchSpace;
import computer.autonet.service.train.search.SuccessiveHalving;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** An order priced for one network. It is checked before any data or money leaves the owner. */
public record TrainingQuote(TrainingOrder order, TrainingOffer offer, KnownWorkers workers, Law law) {
    public ProjectTerms terms(String name, TrainingJob job, OwnerData data, BlobCipher cipher) {
        return offer.terms(name, job, data, cipher, rewards(), workers.sharing(order), law);
    }

    private int rewards() {
        return offer.rewards(order.schedule().totalRounds());
    }

    /** A job's terms with placeholders for its name and data. */
    public ProjectTerms draft(TrainingJob job) {
        return terms("draft", job, offer.placeholder(job), BlobCipher.PLAIN);
    }

    /** The most that the order costs, including its reserve. */
    public Amount cost() {
        return isCapped() || offer.isLocal()
                ? draft(order.first())
                        .reward()
                        .share(order.schedule().totalRounds(), 1)
                        .plus(reserve())
                : offer.budget();
    }

    /** The part of the cost that is spent only if an attempt fails. The trials of a search share it. */
    Amount reserve() {
        return ProjectBudget.reserve(draft(order.first()));
    }

    /** Whether a solver's bond limits the reward to less than the budget would allow. */
    public boolean isCapped() {
        return !draft(order.first()).reward().covers(offer.budget().share(1, rewards()));
    }

    Amount solverStake() {
        return draft(order.first()).minimumStake(Role.SOLVER, law);
    }

    public void reportReserve(TrainingListener listener) {
        listener.line(
                "reserve    %s ATN of the cost is spent only if an attempt fails",
                reserve().twoDecimals());
    }

    /** The part of the cost that proposers can earn. */
    Amount proposerPay() {
        return order.first().proposers().isEmpty()
                ? Amount.ZERO
                : TaskProposers.maxPay(draft(order.first()), law)
                        .share(order.schedule().totalRounds(), 1);
    }

    public void reportProposerPay(TrainingListener listener) {
        if (!proposerPay().isZero()) {
            listener.line(
                    "proposers  earn at most %s ATN of the cost; what they do not earn is returned",
                    proposerPay().twoDecimals());
        }
    }

    /** The owner's machine, in training examples per second. */
    Optional<Double> ownSpeed() {
        return offer.reference().map(machine -> machine.ownTimes(order.first()).speed());
    }

    public void reportSpeed(TrainingListener listener) {
        offer.reference().ifPresent(machine -> listener.line("speed      %s", machine.describe(order.first())));
    }

    public void reportStake(TrainingListener listener) {
        listener.line(
                "stake      a solver needs %s ATN per project", solverStake().briefUp());
        workers.stakeWarning(draft(order.first()), order.jobs().size(), law)
                .ifPresent(warning -> listener.warning("%s", warning));
    }

    /** The first reason why the order cannot be filled. */
    public Optional<UserError> refusal(boolean waitsForWorkers) {
        ProjectTerms terms = draft(order.first());
        return tooFewMembers(terms)
                .or(() -> tooLittlePay(terms))
                .or(this::unfitTerms)
                .or(this::unfitSpeed)
                .or(() -> waitsForWorkers
                        ? Optional.empty()
                        : workers.shortage(terms, order.jobs().size(), law));
    }

    /** Whether further workers would change neither the terms, nor a refusal or warning. */
    public boolean hasAmpleWorkers() {
        return refusal(true).isPresent()
                || (workers.sharing(order) == 1
                        && refusal(false).isEmpty()
                        && workers.stakeWarning(
                                        draft(order.first()), order.jobs().size(), law)
                                .isEmpty());
    }

    public boolean lacksOnlyWorkers() {
        return refusal(false).isPresent() && refusal(true).isEmpty();
    }

    private Optional<UserError> unfitTerms() {
        return order.jobs().stream()
                .flatMap(job -> draft(job).unfit(law).stream())
                .findFirst()
                .map(refusal -> new UserError(
                        refusal.code().name(),
                        RefusalWording.plain(refusal.detail()),
                        RefusalWording.plain(refusal.remedy())));
    }

    /** WORK-33: --phase-seconds or the law's longest phase can be too short for the named speed. */
    private Optional<UserError> unfitSpeed() {
        return offer.namedSpeed()
                .filter(speed -> !order.jobs().stream().allMatch(this::admitsReference))
                .map(speed -> new UserError(
                        "FLAG_INVALID",
                        "a worker that trains " + DutyTimes.describe(speed) + " needs more time than "
                                + (offer.phases().isPresent() ? "--phase-seconds" : "the network's longest phase")
                                + " allows",
                        "raise --worker-speed, or lower --steps"));
    }

    private boolean admitsReference(TrainingJob job) {
        ProjectTerms terms = draft(job);
        DutyTimes times = offer.reference().orElseThrow().times(job);
        return Arrays.stream(Role.values())
                .flatMap(role -> TimeLimit.ofComputation(terms, role, times).stream())
                .noneMatch(TimeLimit::isMissed);
    }

    private Optional<UserError> tooFewMembers(ProjectTerms terms) {
        int fit = offer.members().size() - terms.coordinators();
        return fit < 1 || fit >= terms.solvers()
                ? Optional.empty()
                : Optional.of(new UserError(
                        Code.INVALID_ARGUMENT.name(),
                        offer.members().size() + " members cannot be " + terms.solvers() + " solvers and "
                                + terms.coordinators() + " coordinators",
                        "use --solvers " + fit + ", or name more members"));
    }

    /** An update must earn at least the smallest amount that can be sent to a new account. */
    private Optional<UserError> tooLittlePay(ProjectTerms terms) {
        int trials = order.jobs().size();
        if (pays(terms, trials, terms.solvers())) {
            return Optional.empty();
        }
        Optional<String> fewer = largest(trials, count -> pays(terms, count, terms.solvers()))
                .map(SearchSpace::remedy)
                .or(() -> largest(terms.solvers(), count -> pays(terms, trials, count))
                        .map(fit -> "use --solvers " + fit));
        return Optional.of(new UserError(
                "BUDGET_TOO_SMALL",
                "--budget " + offer.budget() + " pays less than " + law.amount(Parameter.FIRST_PAYMENT)
                        + " ATN for each of "
                        + Plural.count((long) order.schedule().totalRounds() * terms.solvers(), "update"),
                fewer.map(remedy -> remedy + ", or raise --budget").orElse("raise --budget")));
    }

    private boolean pays(ProjectTerms terms, int trials, int solvers) {
        Amount reward =
                offer.budget().share(1, offer.rewards(new SuccessiveHalving(trials, terms.rounds()).totalRounds()));
        Amount pay = terms.updatePay(law, reward, solvers);
        return !pay.isZero() && pay.covers(law.amount(Parameter.FIRST_PAYMENT));
    }

    private static Optional<Integer> largest(int below, IntPredicate fits) {
        return IntStream.range(1, below).filter(fits).boxed().max(Comparator.naturalOrder());
    }
}
