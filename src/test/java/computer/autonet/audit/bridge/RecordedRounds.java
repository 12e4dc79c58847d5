package computer.autonet.audit.bridge;

import computer.autonet.audit.LogCursor;
import computer.autonet.audit.LogSource;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.project.ProjectState;
import java.util.ArrayList;
import java.util.List;

/** Gives simulations access to the rounds that a bridge's signers attest. */
public final class RecordedRounds {
    private RecordedRounds() {}

    /** The final rounds after each entry of a project's log, since a checkpoint can cut it anywhere. */
    public static List<List<FinalRound>> afterEachEntry(LogSource source, ProcessId project) {
        Genesis genesis = GenesisCodec.fromJson(source.genesisJson());
        var history = new RoundHistory(source, genesis, project);
        var cursor = new LogCursor(source, genesis, project);
        List<List<FinalRound>> rounds = new ArrayList<>();
        cursor.advance(
                Long.MAX_VALUE,
                (before, entry) -> rounds.add(history.finalRounds(
                        (ProjectState.Founded) cursor.state().domain(),
                        cursor.state().nextSlot())));
        return rounds;
    }
}
