package computer.autonet.cli.program;

import computer.autonet.audit.ClaimedResults;
import computer.autonet.audit.ExportException;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.program.BondTerms;
import computer.autonet.protocol.program.Claim;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Recomputes a program's result, then signs it as an attester (PROG-17) or backs it with a bond (PROG-20). */
final class Attester {
    private static final long LOOK_MILLIS = 500;

    private final Session session;
    private final SigningKey key;
    private final ProcessId program;
    private final OutputOptions output;
    private final ClaimedResults results;
    private Optional<BondTerms> bonds = Optional.empty();

    /** The slot of the last result that this has a bond for; it may take a moment to arrive. */
    private long bonded = -1;

    Attester(Session session, SigningKey key, ProcessId program, OutputOptions output) {
        this.session = session;
        this.key = key;
        this.program = program;
        this.output = output;
        this.results = new ClaimedResults(new GatewayLogSource(session), program);
    }

    private boolean isNamed(ProgramState state) {
        return state.attesters()
                .filter(people -> people.named().contains(key.identity().address()))
                .isPresent();
    }

    private void requireWanted(ProgramState state) {
        if (!isNamed(state) && state.bondTerms().isEmpty()) {
            throw CliException.users(
                    "NOT_AUTHORISED",
                    "the program does not name "
                            + ProgramState.text(key.identity().address()) + " as an attester, and takes no bonds",
                    "spawn it with --tag Attesters=ID,ID --tag Attestations=NUMBER");
        }
        bonds = isNamed(state) ? Optional.empty() : state.bondTerms();
    }

    /** What waits now. */
    void attest(ProgramState state) {
        requireWanted(state);
        attest();
    }

    /** Also whatever comes, until the user ends it. */
    void follow(ProgramState state) {
        requireWanted(state);
        output.progress("attesting " + ProgramState.text(program.hash()) + ", Ctrl-C ends");
        String told = "";
        try {
            while (!output.unread()) {
                try {
                    attest();
                    told = "";
                } catch (CliException | UnreachableException e) {
                    // The node may be back in a moment, and nobody may be there to begin again.
                    if (!told.equals(e.getMessage())) {
                        told = String.valueOf(e.getMessage());
                        output.progress(told);
                    }
                }
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<ClaimedResults.Checked> next() {
        try {
            return results.next(state -> state.asks(key.identity().address()));
        } catch (ExportException e) {
            throw CliException.ours("DOES_NOT_HOLD", String.valueOf(e.getMessage()), "ask another node with --gateway");
        }
    }

    private void attest() {
        next().filter(waiting -> bonds.isEmpty()
                        || waiting.slot() != bonded
                                && waiting.claim().bond(waiting.digest()).isEmpty())
                .ifPresent(this::say);
    }

    private void say(ClaimedResults.Checked waiting) {
        try {
            if (bonds.isPresent()) {
                session.submit(
                        key,
                        ProgramRequest.Vouch.of(
                                program, bonds.get(), waiting.slot(), waiting.digest(), session.nowMillis()));
                // Only now: whoever could not lock it tries again. A second bond for the same is refused, and returns.
                bonded = waiting.slot();
            } else {
                session.await(
                        session.client().submit(Claim.attest(key, program.hash(), waiting.slot(), waiting.digest())));
            }
        } catch (RefusedException e) {
            // Others were faster, and the result counts already.
            if (!e.code().equals("ALREADY_DONE")) {
                throw e;
            }
        }
        String verdict = waiting.agrees() ? "as computed here" : "NOT what is computed here";
        output.line(
                "slot " + waiting.slot() + "  " + verdict,
                new Report().with("slot", waiting.slot()).with("agrees", waiting.agrees()));
    }
}
