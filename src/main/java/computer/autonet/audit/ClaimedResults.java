package computer.autonet.audit;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.program.Claim;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Computes what a program answers for an attester, who trusts no host (PROG-17): the log is judged again from its first entry on, and
 * the result that waits is made anew. What was attested before is taken as it is.
 */
public final class ClaimedResults {
    /**
     * A result that waits.
     *
     * @param slot of the entry that has it
     * @param digest of what was computed here
     */
    public record Checked(long slot, Hash digest, Claim claim) {
        public boolean agrees() {
            return digest.equals(claim.digest());
        }
    }

    private final LogSource source;
    private final ProcessId program;
    private final Genesis genesis;
    private final Recomputation computing;
    private Replay<?, ?, ?> constitution;
    private Replay<?, ?, ?> log;

    public ClaimedResults(LogSource source, ProcessId program) {
        this.source = source;
        this.program = program;
        this.genesis = GenesisCodec.fromJson(source.genesisJson());
        this.computing = new Recomputation(blob -> source.blob(blob).map(Bytes::of));
        this.constitution =
                Replay.of(genesis, LawSchedule.unchanged(genesis.law()), ExportedLaws.constitution(genesis));
        this.log = Replay.of(genesis, LawSchedule.unchanged(genesis.law()), program);
    }

    /**
     * Reads the log on, and computes the result that waits at its end.
     *
     * @param wanted whether somebody wants to know it, as the program stands then
     * @throws ExportException if the log does not hold, or the node lacks what the program needs
     */
    public Optional<Checked> next(Predicate<ProgramState> wanted) {
        try {
            constitution = readOn(constitution, LawSchedule.unchanged(genesis.law()));
            log = readOn(log, ((ConstitutionState) constitution.state().domain()).laws());
        } catch (Replay.Broken e) {
            throw new ExportException("the node returned a log that fails verification: " + e.problem(), e);
        }
        var state = (ProgramState) log.state().domain();
        return Optional.of(state)
                .filter(wanted)
                .flatMap(ProgramState::claimedComputation)
                .map(claimed -> {
                    Claim claim = state.claim().orElseThrow();
                    try {
                        Object own = computing.output(
                                claimed.job(), () -> computing.repeat(genesis, source, program, claim.slot()));
                        return new Checked(claim.slot(), ((ProgramRequest.Computed) own).digest(), claim);
                    } catch (IllegalArgumentException e) {
                        throw new ExportException("the program cannot be computed: " + e.getMessage(), e);
                    }
                });
    }

    private Replay<?, ?, ?> readOn(Replay<?, ?, ?> before, LawSchedule laws) throws Replay.Broken {
        ProcessId process = before.state().id();
        Replay<?, ?, ?> replay = Replay.of(genesis, laws, process).from(before.state());
        List<Bytes> part;
        do {
            part = source.entries(process, replay.state().nextSlot());
            for (Bytes stored : part) {
                EntryCodec.Opened opened = EntryCodec.open(process, stored);
                replay.judge(
                        opened.entry(),
                        opened.message().flatMap(message -> Replay.message(genesis, process, message)),
                        attested -> Optional.empty());
            }
        } while (LogSource.isFull(part));
        return replay;
    }
}
