package computer.autonet.protocol.aggregator;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides for a project's aggregation: a model is published when more than half of the committee computed it and nobody another
 * one, or else when more than half of the coordinators' stake did.
 */
public final class AggregatorRules implements Rules<AggregatorState, AggregatorCommand, AggregatorEvent> {
    @Override
    public Kind kind() {
        return Kind.AGGREGATOR;
    }

    @Override
    public AggregatorState initial(ProcessId id, Genesis genesis) {
        return AggregatorState.EMPTY;
    }

    @Override
    public Decision<AggregatorEvent> decide(AggregatorState state, AggregatorCommand command, Context context) {
        return command.accept(new Answer(state, context));
    }

    @Override
    public Decision.Accepted<AggregatorEvent> onDeadline(AggregatorState state, Context context) {
        Acts<AggregatorEvent> acts = Acts.in(context);
        AggregatorState.Job job = job(state);
        if (job.hasQuorum()) {
            acts.send(
                    job.terms().project(), new ProjectCommand.Late(job.terms().reference(), members(job, job::awaits)));
        }
        if (job.opening()) {
            conclude(acts, job, context);
        } else {
            closeSeals(acts, job, context);
        }
        return (Decision.Accepted<AggregatorEvent>) acts.accept();
    }

    @Override
    public AggregatorState evolve(AggregatorState state, AggregatorEvent event) {
        return event.evolve(state);
    }

    @Override
    public OptionalLong deadlineMillis(AggregatorState state) {
        return state.job().isPresent() ? OptionalLong.of(state.job().get().deadlineMillis()) : OptionalLong.empty();
    }

    @Override
    public AggregatorState extended(AggregatorState state, long byMillis) {
        return new AggregatorState(
                state.project(), state.job().map(job -> job.extended(byMillis)), state.published(), state.last());
    }

    private static AggregatorState.Job job(AggregatorState state) {
        return state.job().orElseThrow(() -> new IllegalStateException("nothing is being averaged in " + state));
    }

    /** QUORUM-03: after an answer that leaves the phase open. */
    private static void awaitRest(
            Acts<AggregatorEvent> acts, AggregatorState.Job before, AggregatorState.Job after, Context context) {
        if (after.hasQuorum() && !before.hasQuorum()) {
            AggregationTerms terms = after.terms();
            long start = after.deadlineMillis() - (after.opening() ? terms.openMillis() : terms.sealMillis());
            long length = terms.quorum().orElseThrow().phaseMillis(context.timestampMillis() - start);
            acts.event(new AggregatorEvent.QuorumReached(Math.min(after.deadlineMillis(), start + length)));
        }
    }

    /** AGG-02: what nobody has sealed, nobody can open. */
    private static void closeSeals(Acts<AggregatorEvent> acts, AggregatorState.Job job, Context context) {
        if (job.seals().isEmpty()) {
            conclude(acts, job, context);
        } else {
            acts.event(new AggregatorEvent.SealsClosed(
                    context.timestampMillis() + job.terms().openMillis()));
        }
    }

    /** AGG-03, AGG-04, AGG-05, AGG-06, AGG-07. */
    private static void conclude(Acts<AggregatorEvent> acts, AggregatorState.Job job, Context context) {
        AggregationTerms terms = job.terms();
        if (!job.disputed() && job.models().values().stream().distinct().count() > 1) {
            long deadline = context.timestampMillis() + terms.sealMillis();
            acts.event(new AggregatorEvent.Disputed(deadline));
            AggregatorState.Job disputed = job.disputes(deadline);
            if (disputed.members().isEmpty()) {
                conclude(acts, disputed, context);
            }
            return;
        }
        var silent = members(job, who -> !job.models().containsKey(who));
        Optional<BlobId> certified = certified(job);
        if (certified.isEmpty()) {
            acts.event(new AggregatorEvent.Abandoned(terms.reference()));
            acts.send(terms.project(), new ProjectCommand.Unpublished(terms.reference(), silent));
            return;
        }
        BlobId model = certified.get();
        Predicate<Identity> right = who -> model.equals(job.models().get(who));
        var wrong = members(job, who -> job.models().containsKey(who) && !right.test(who));
        var certifiers = job.coordinators().stream().filter(right).toList();
        acts.event(new AggregatorEvent.Published(terms.reference(), terms.round(), model, certifiers));
        acts.send(
                terms.project(),
                new ProjectCommand.Published(
                        terms.reference(),
                        model,
                        terms.aggregators().stream().filter(right).findFirst(),
                        silent,
                        wrong,
                        terms.challengeable() ? members(job, right) : List.of()));
    }

    /** Those of whom this is true, once for each role in which they computed the model. */
    private static List<MemberKey> members(AggregatorState.Job job, Predicate<Identity> which) {
        return Stream.concat(
                        job.coordinators().stream().map(who -> new MemberKey(Role.COORDINATOR, who)),
                        job.terms().aggregators().stream().map(who -> new MemberKey(Role.AGGREGATOR, who)))
                .filter(member -> which.test(member.identity()))
                .sorted()
                .toList();
    }

    /** AGG-03, AGG-07: the model that has more than half of the weight, if there is one; who is silent is against all. */
    private static Optional<BlobId> certified(AggregatorState.Job job) {
        var behind = new TreeMap<BlobId, Amount>();
        List<Identity> coordinators = job.coordinators();
        for (Identity coordinator : coordinators) {
            BlobId model = job.models().get(coordinator);
            if (model != null) {
                behind.merge(model, job.weight(coordinator), Amount::plus);
            }
        }
        Amount half = coordinators.stream()
                .map(job::weight)
                .reduce(Amount.ZERO, Amount::plus)
                .share(1, 2);
        return behind.entrySet().stream()
                .filter(model -> !half.covers(model.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private record Answer(AggregatorState state, Context context)
            implements AggregatorCommand.Visitor<Decision<AggregatorEvent>> {
        /** AGG-01. */
        @Override
        public Decision<AggregatorEvent> on(AggregatorCommand.Aggregate command) {
            AggregationTerms terms = command.terms();
            if (!context.sentBy(terms.project())
                    || !context.owned(Kind.AGGREGATOR, terms.project().hash()).equals(context.self())) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.origin() + " is not the project of this aggregator",
                        "a project averages in its own aggregator process");
            }
            if (state.job().isPresent() && !terms.challengeable()) {
                return Decision.refuse(Code.WRONG_PHASE, "a job is open", "give one job at a time");
            }
            return Acts.<AggregatorEvent>in(context)
                    .event(new AggregatorEvent.Started(
                            terms.project(), terms, context.timestampMillis() + terms.sealMillis()))
                    .accept();
        }

        private Optional<Decision<AggregatorEvent>> unlessOpen(Hash reference) {
            if (state.job().isEmpty() || !state.job().get().terms().reference().equals(reference)) {
                return Optional.of(Decision.refuse(
                        Code.WRONG_PHASE, "that round is not being averaged", "watch the project's aggregator"));
            }
            return Optional.empty();
        }

        /** AGG-02. */
        @Override
        public Decision<AggregatorEvent> on(AggregatorCommand.SealModel command) {
            var closed = unlessOpen(command.reference());
            if (closed.isPresent()) {
                return closed.get();
            }
            AggregatorState.Job job = job(state);
            Identity signer = context.signer();
            if (!job.members().contains(signer)) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        signer.brief() + " computes no model now",
                        "only drawn aggregators and the committee do, and in a dispute the reserves");
            }
            if (job.seals().containsKey(signer)) {
                return Decision.refuse(Code.ALREADY_DONE, "it has sealed a model", "nothing is left to do");
            }
            if (job.opening()) {
                return Decision.refuse(
                        Code.WRONG_PHASE, "models are being opened", "seal in the next round before that");
            }
            Acts<AggregatorEvent> acts = Acts.in(context);
            acts.event(new AggregatorEvent.ModelSealed(signer, command.seal()));
            AggregatorState.Job next = job.seals(signer, command.seal());
            if (next.seals().size() == next.members().size()) {
                closeSeals(acts, next, context);
            } else {
                awaitRest(acts, job, next, context);
            }
            return acts.accept();
        }

        /** AGG-03. */
        @Override
        public Decision<AggregatorEvent> on(AggregatorCommand.OpenModel command) {
            var closed = unlessOpen(command.reference());
            if (closed.isPresent()) {
                return closed.get();
            }
            AggregatorState.Job job = job(state);
            Identity signer = context.signer();
            Hash seal = job.seals().get(signer);
            if (seal == null) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, signer.brief() + " has sealed no model", "only who has sealed opens");
            }
            if (!job.opening()) {
                return Decision.refuse(
                        Code.WRONG_PHASE, "models are being sealed", "open yours when the seals are closed");
            }
            if (job.models().containsKey(signer)) {
                return Decision.refuse(Code.ALREADY_DONE, "it has opened its model", "nothing is left to do");
            }
            if (!Commitments.model(command.reference(), signer, command.model(), command.salt())
                    .equals(seal)) {
                return Decision.refuse(
                        Code.COMMITMENT_MISMATCH,
                        "the model and its salt do not open the seal",
                        "open exactly what you sealed");
            }
            Acts<AggregatorEvent> acts = Acts.in(context);
            acts.event(new AggregatorEvent.ModelOpened(signer, command.model()));
            AggregatorState.Job next = job.opens(signer, command.model());
            if (next.models().keySet().containsAll(next.seals().keySet())) {
                conclude(acts, next, context);
            } else {
                awaitRest(acts, job, next, context);
            }
            return acts.accept();
        }
    }
}
