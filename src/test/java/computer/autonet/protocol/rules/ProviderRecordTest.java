package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.solver.ProviderConviction;
import computer.autonet.protocol.solver.ProviderRecord;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.solver.SolverEvent;
import computer.autonet.protocol.solver.SolverRules;
import computer.autonet.protocol.solver.SolverState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProviderRecordTest {
    private static final ProcessId MARKET = Bench.process(Kind.MARKET, "market");
    private static final ProcessId COURT = Bench.process(Kind.COURT, "court");

    private final Bench<SolverState, SolverCommand, SolverEvent> bob =
            new Bench<>(new SolverRules(), Bench.owned(Kind.SOLVER, Bench.BOB.address()));

    private void convictAtOwnCourts(int count) {
        IntStream.range(0, count)
                .forEach(court -> accepted(bob.ask(
                        MARKET, new SolverCommand.RecordConviction(Bench.process(Kind.COURT, "own " + court), 1))));
    }

    @Test
    void solv07ACourtHasOneRowWithItsLatestCaseAndOtherCourtsAreNotAffected() {
        ProcessId other = Bench.process(Kind.MARKET, "other");
        accepted(bob.ask(MARKET, new SolverCommand.RecordConviction(COURT, 7)));
        bob.nowMillis = 5_000;
        accepted(bob.ask(other, new SolverCommand.RecordConviction(COURT, 9)));
        accepted(bob.ask(Bench.BOB, new SolverCommand.Declare(1, List.of())));

        ProviderRecord record = bob.state.provider();
        assertThat(record.convictions()).containsExactly(new ProviderConviction(COURT, 2, other, 9, 5_000));
        assertThat(record.isConvictedBy(COURT)).isTrue();
        assertThat(record.isConvictedBy(Bench.process(Kind.COURT, "another"))).isFalse();
    }

    @Test
    void solv07AFullRecordHidesNoConvictionAndStaysSmall() {
        convictAtOwnCourts(ProviderRecord.MAX_COURTS);
        assertThat(bob.state.provider().isConvictedBy(COURT)).isFalse();
        accepted(bob.ask(MARKET, new SolverCommand.RecordConviction(COURT, 7)));
        convictAtOwnCourts(1_000);
        convictAtOwnCourts(1);

        assertThat(bob.state.provider().isConvictedBy(COURT)).isTrue();
        assertThat(KindCodec.of(Kind.SOLVER).stateToProto(bob.state).getSerializedSize())
                .isLessThan(2_000);
    }

    @Test
    void solv06OnlyAMarketAddsToARecord() {
        for (ProcessId sender : List.of(COURT, Bench.account(Bench.BOB), Bench.process(Kind.PROJECT, "project"))) {
            refused(bob.ask(sender, new SolverCommand.RecordFee(Amount.ofTokens(1))), Code.NOT_AUTHORISED);
            refused(bob.ask(sender, new SolverCommand.RecordConviction(COURT, 1)), Code.NOT_AUTHORISED);
        }
    }
}
