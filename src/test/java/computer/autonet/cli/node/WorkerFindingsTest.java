package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.service.work.Console;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What a worker says about its node. */
class WorkerFindingsTest {
    @Test
    void cert16AWorkerSaysWhatNoCertificateConfirmsAndGoesOn(@TempDir Path folder) {
        var text = new StringWriter();
        var worker = new WorkerCommand();
        new CommandLine(worker)
                .setOut(new PrintWriter(text))
                .parseArgs(
                        "--gateway",
                        "127.0.0.1:9",
                        "--role",
                        "solver",
                        "--project",
                        "any",
                        "--keystore",
                        "me.p12",
                        "--as",
                        "me");
        var over = new CompletableFuture<String>();
        var findings = new WorkerFindings(
                worker.gateway, new KnownCertificate(folder), new Console(new EventPrinter(worker.output)), over);

        findings.unconfirmed(60_500, "no certificate came");
        assertThat(text.toString().lines())
                .singleElement()
                .asString()
                .contains(
                        "unchecked",
                        "127.0.0.1:9 has shown since 1970-01-01T00:01:00Z may be forged: no certificate came",
                        "pass --certificate");

        findings.confirmed();
        assertThat(text.toString().lines())
                .hasSize(2)
                .last()
                .asString()
                .startsWith("checked")
                .contains("checkpoints confirm the node's data again");
        assertThat(over).isNotDone();
    }
}
