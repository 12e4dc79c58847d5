package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Admission;
import computer.autonet.protocol.process.AmendedRules;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Guard;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.Turn;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.solver.SolverEvent;
import computer.autonet.protocol.solver.SolverRules;
import computer.autonet.protocol.solver.SolverState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A kind whose second version decides otherwise than its first: each log goes on by the rules that it began with. */
class VersionsTest {
    /** Solvers that may offer four places at most. */
    private static final class ModestSolvers extends AmendedRules<SolverState, SolverCommand, SolverEvent> {
        ModestSolvers() {
            super(new SolverRules());
        }

        @Override
        public Decision<SolverEvent> decide(SolverState state, SolverCommand command, Context context) {
            return command instanceof SolverCommand.Declare declare && declare.capacity() > 4
                    ? Decision.refuse(Code.INVALID_ARGUMENT, "too much", "declare 4 at most")
                    : super.decide(state, command, context);
        }
    }

    /** What a release with a second version of the rules of solvers would have. */
    private static final ByVersion<Rules<SolverState, SolverCommand, SolverEvent>> RULES =
            ByVersion.of(new SolverRules(), ByVersion.since(2, new ModestSolvers()));

    private static final Guard INDULGENT = (command, context) -> Optional.empty();

    /** A network, one solver of it, and the solver's log. */
    private static final class Log {
        private final Genesis genesis;
        private final List<Draft> entries = new ArrayList<>();
        private ProcessState<SolverState> state;
        private LawSchedule laws;
        private long nowMillis = 1;

        Log(Law versions) {
            genesis = new Genesis("versions", versions, 1, Tables.empty(), Tables.empty(), ALICE, List.of());
            laws = LawSchedule.unchanged(versions);
            state = kernel(INDULGENT).initial(ProcessId.owned(Kind.SOLVER, genesis.networkId(), ALICE.address()));
        }

        Kernel<SolverState, SolverCommand, SolverEvent> kernel(Guard guard) {
            return new Kernel<>(
                    RULES,
                    SolverCommand.class,
                    SolverEvent.class,
                    genesis,
                    () -> laws,
                    guard,
                    KindCodec::action,
                    new Admission.ByNonce());
        }

        Outcome declare(int capacity) {
            long nonce = state.nextSlot() + 1;
            var declare = new SolverCommand.Declare(capacity, List.of());
            var input = new Input.Signed(
                    Hash.digest("m" + nonce), ALICE, Optional.of(new Turn(nonce, 60_000)), declare, Bytes.EMPTY);
            Outcome outcome = kernel(INDULGENT).decide(state, input, nowMillis, 1);
            if (outcome instanceof Outcome.Record record) {
                entries.add(record.draft());
                state = kernel(INDULGENT).evolve(state, record.draft(), hash(record.draft()));
            }
            return outcome;
        }

        /** As recovery and audit do it; the decisions are those that stand in the log, or it fails. */
        ProcessState<SolverState> replay(List<Draft> log) {
            ProcessState<SolverState> replayed = kernel(INDULGENT).initial(state.id());
            for (Draft entry : log) {
                assertThat(kernel(INDULGENT).decide(replayed, entry.input(), entry.timestampMillis(), entry.epoch()))
                        .isEqualTo(new Outcome.Record(entry));
                replayed = kernel(INDULGENT).evolve(replayed, entry, hash(entry));
            }
            return replayed;
        }

        private static Hash hash(Draft entry) {
            return Hash.digest("e" + entry.slot());
        }
    }

    private static final Law SECOND = Law.FIRST.with(Parameter.RULES_VERSION, 2);

    @Test
    void proc14LogsOfTwoVersionsAreReplayedSideBySideEachByItsOwnRules() {
        var old = new Log(Law.FIRST);
        var young = new Log(SECOND);
        assertThat(old.declare(5)).isInstanceOf(Outcome.Record.class);
        assertThat(young.declare(5)).isInstanceOf(Outcome.Refused.class);
        assertThat(young.declare(4)).isInstanceOf(Outcome.Record.class);
        assertThat(old.declare(6)).isInstanceOf(Outcome.Record.class);
        assertThat(young.declare(6)).isInstanceOf(Outcome.Refused.class);

        assertThat(old.entries.get(0).law()).contains(Law.FIRST);
        assertThat(young.entries.get(0).law()).contains(SECOND);
        assertThat(old.entries.get(1).law()).as("slot 0 alone names them").isEmpty();
        assertThat(old.replay(old.entries)).isEqualTo(old.state);
        assertThat(young.replay(young.entries)).isEqualTo(young.state);
    }

    @Test
    void law04AnEntryIsDecidedByTheLawInForceAtItsTime() {
        var log = new Log(Law.FIRST);
        log.laws = LawSchedule.complete(Law.FIRST, Tables.with(Tables.empty(), 100L, SECOND));
        log.nowMillis = 99;
        assertThat(log.declare(5)).isInstanceOf(Outcome.Record.class);
        log.nowMillis = 100;
        assertThat(log.declare(5)).isInstanceOf(Outcome.Refused.class);
        assertThat(log.declare(4)).isInstanceOf(Outcome.Record.class);
        assertThat(log.declare(3)).isInstanceOf(Outcome.Record.class);
        assertThat(log.entries.stream().map(Draft::law))
                .as("named where it changes")
                .containsExactly(Optional.of(Law.FIRST), Optional.of(SECOND), Optional.empty());
        assertThat(log.replay(log.entries)).isEqualTo(log.state);
    }

    @Test
    void law06WithoutTheLawNothingIsDecided() {
        var log = new Log(Law.FIRST);
        log.laws = LawSchedule.unchanged(Law.FIRST).until(50);
        log.nowMillis = 50;
        assertThat(log.declare(1)).isEqualTo(new Outcome.LawUnknown(50));
        log.nowMillis = 49;
        assertThat(log.declare(1)).isInstanceOf(Outcome.Record.class);
    }

    @Test
    void proc14TheGuardJudgesByTheConstitutionThatTheProcessHolds() {
        List<Integer> asked = new ArrayList<>();
        var log = new Log(Law.FIRST.with(Parameter.CONSTITUTION_VERSION, 3));
        log.kernel((command, context) -> {
                    asked.add(context.law().constitutionVersion());
                    return Optional.empty();
                })
                .decide(
                        log.state,
                        new Input.Signed(
                                Hash.digest("m"),
                                ALICE,
                                Optional.of(new Turn(1, 60_000)),
                                new SolverCommand.Declare(1, List.of()),
                                Bytes.EMPTY),
                        1,
                        1);
        assertThat(asked).containsExactly(3);
    }

    @Test
    void proc14WhatDidNotChangeServesLaterVersionsToo() {
        var table = ByVersion.of("first", ByVersion.since(3, "third"));
        assertThat(List.of(table.at(1), table.at(2), table.at(3))).containsExactly("first", "first", "third");
        assertThat(table.latest()).isEqualTo(3);
        assertThatThrownBy(() -> ByVersion.of("first", ByVersion.since(1, "again")))
                .as("an old version stays what it was")
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void proc14SlotZeroNamesTheLaw() {
        var log = new Log(Law.FIRST);
        log.declare(1);
        Draft first = log.entries.get(0);
        assertThatThrownBy(() -> new Draft(
                        0,
                        1,
                        1,
                        Optional.empty(),
                        first.input(),
                        first.events(),
                        first.bounced(),
                        0,
                        first.outbox(),
                        Optional.empty()))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
