package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.Verifier;
import computer.autonet.port.file.Folders;
import computer.autonet.testkit.LedgerCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Runs simulations, and saves each of their networks as a verified export. {@code src/test/record-release} passes a
 * list with lines of {@code NAME CLASS#METHOD}, and the output folder.
 */
public final class LogRecorder {
    private LogRecorder() {}

    public static void main(String[] arguments) throws IOException {
        int failures = 0;
        for (String line : Files.readAllLines(Path.of(arguments[0]))) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            try {
                String[] fields = line.split(" +", 2);
                List<LogSource> ledgers = LedgerCapture.during(() -> run(fields[1])).stream()
                        .filter(ledger -> !ledger.processes().isEmpty())
                        .toList();
                assertThat(ledgers).as("the test's simulated networks").isNotEmpty();
                for (int i = 0; i < ledgers.size(); i++) {
                    save(ledgers.get(i), Path.of(arguments[1], fields[0] + (ledgers.size() == 1 ? "" : "-" + (i + 1))));
                }
                System.out.println("recorded " + fields[0]);
            } catch (AssertionError | RuntimeException e) {
                System.err.println("RECORDING_FAILED: " + line + ": " + e + "; correct the test or this line");
                failures++;
            }
        }
        // A test may have left threads running.
        System.exit(failures == 0 ? 0 : 1);
    }

    private static void run(String method) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectMethod("computer.autonet." + method))
                                .filters(EngineFilter.includeEngines("junit-jupiter"))
                                .build(),
                        listener);
        assertThat(listener.getSummary().getFailures().stream()
                        .map(failure -> failure.getException().toString()))
                .isEmpty();
        assertThat(listener.getSummary().getTestsSucceededCount())
                .as("passed tests")
                .isPositive();
    }

    private static void save(LogSource ledger, Path export) throws IOException {
        new Exporter(ledger, progress -> {}).write(export);
        assertThat(new Verifier(new ExportFolder(export)).verify().problem()).isEmpty();
        try (var zip = new ZipOutputStream(
                        Files.newOutputStream(Path.of(export + ".zip"), StandardOpenOption.CREATE_NEW));
                Stream<Path> files = Files.walk(export)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                var entry = new ZipEntry(export.relativize(file).toString());
                entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                zip.putNextEntry(entry);
                Files.copy(file, zip);
            }
        }
        Folders.delete(export);
    }
}
