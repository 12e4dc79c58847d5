package computer.autonet.cli.account;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.StateProof;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that select the part of an account to prove, and the file for the proof. */
final class ProofOptions {
    @Option(names = "--proof", paramLabel = "FILE", description = "Write a proof of the balance, for verify-proof.")
    @Nullable
    Path file;

    @Option(names = "--lock", paramLabel = "LOCK", description = "Also prove this lock, or its absence.")
    @Nullable
    Long lock;

    @Option(
            names = "--asset",
            paramLabel = "ASSET",
            description = "Prove this asset's balance, too, or that it is zero.")
    @Nullable
    String asset;

    /** Writes the proof, if one is wanted, and reports it. */
    void write(Session session, ProcessId account, Report report) {
        if (file == null) {
            if (lock != null || asset != null) {
                throw CliException.users("PROOF_MISSING", "no proof was requested", "name a file with --proof");
            }
            return;
        }
        if (lock != null && asset != null) {
            throw CliException.users("PROOF_OF_TWO", "a proof shows one row", "give --lock or --asset, not both");
        }
        StateProof proof = lock != null
                ? prove(session, account, "domain.locks", Tables.keyBytes(lock))
                : asset != null
                        ? prove(session, account, "domain.assets", Tables.keyBytes(Parse.asset(asset)))
                        : prove(session, account, "", Bytes.EMPTY);
        try {
            OutputFile.writeBytes(file, proof.encode().toArray());
        } catch (IOException e) {
            throw CliException.io("PROOF_UNWRITABLE", file, e);
        }
        report.with("proof", file).with("root", proof.check().root());
    }

    private static StateProof prove(Session session, ProcessId account, String table, Bytes key) {
        try {
            StateProof proof = session.await(session.client().proof(account, table, key));
            proof.check();
            return proof;
        } catch (CodecException e) {
            throw CliException.ours(
                    "ANSWER_INVALID", "the node's proof is invalid: " + e.getMessage(), "ask another node");
        }
    }
}
