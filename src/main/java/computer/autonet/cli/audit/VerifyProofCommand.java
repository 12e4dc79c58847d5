package computer.autonet.cli.audit;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.cli.account.AccountCommands;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.StateProof;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet verify-proof}: verifies a state proof offline (CLI-04). */
@Command(
        name = "verify-proof",
        mixinStandardHelpOptions = true,
        description = {"Verify an account proof offline.", "It proves only what the state with that root contains."},
        footer = {
            "Example: autonet verify-proof --root HEX alice.proof",
            "Exit 0: valid. 1: invalid. 2: the file cannot be read."
        })
public final class VerifyProofCommand implements Callable<Integer> {
    private static final int MAX_PROOF_BYTES = 16 << 20;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Option(
            names = "--root",
            required = true,
            paramLabel = "HEX",
            description = "State root from a trusted source: your own node, or the manifest of an export that "
                    + "you verified. A proof against an untrusted root proves nothing.")
    String root = "";

    @Parameters(paramLabel = "FILE", description = "A file that account show --proof wrote.")
    Path file = Path.of("");

    @Override
    public Integer call() {
        if (!root.matches("[0-9a-f]{64}")) {
            throw CliException.users("ROOT_INVALID", "'" + root + "' is not a state root", "give 64 hex digits");
        }
        try {
            StateProof proof = StateProof.decode(Bytes.of(BoundedInput.read(file, MAX_PROOF_BYTES, "a proof")));
            StateProof.Shown shown = proof.check();
            if (!shown.root().equals(Hash.ofHex(root))) {
                return fails("the proof is for state root " + shown.root());
            }
            output.print(report(proof, shown));
            return 0;
        } catch (CodecException e) {
            return fails(FileFormat.of(file)
                    .map(format -> file + " is " + format.description())
                    .orElse(String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw CliException.io("PROOF_UNREADABLE", file, e);
        }
    }

    private int fails(String why) {
        output.print(new Report().with("holds", false).with("problem", why));
        output.progress("DOES_NOT_HOLD: " + why + "; ask for another proof, and do not rely on this one");
        return CliException.OURS;
    }

    private static Report report(StateProof proof, StateProof.Shown shown) {
        ProcessState<?> state = shown.state();
        Report report = new Report()
                .with("holds", true)
                .with("process", state.id())
                .with("entries", state.nextSlot())
                .with("last entry", state.head())
                .with("time", Instant.ofEpochMilli(state.timestampMillis()));
        if (state.domain() instanceof AccountState account) {
            report.with("owner", account.owner()).with("balance", account.balance());
            if (!account.assets().isEmpty()) {
                report.with("assets", AccountCommands.assets(account));
            }
            if (!account.locks().isEmpty()) {
                report.with("locks", AccountCommands.locks(account));
            }
        } else {
            report.with("state", state.domain());
        }
        proof.asked()
                .ifPresent(asked -> report.with(
                                "asked for", asked.table() + " " + asked.key().toHex())
                        .with("there", shown.there()));
        return report;
    }
}
