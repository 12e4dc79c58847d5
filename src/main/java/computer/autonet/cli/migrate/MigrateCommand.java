package computer.autonet.cli.migrate;

import computer.autonet.adapter.journal.JournalException;
import computer.autonet.codec.CodecException;
import computer.autonet.service.migrate.LegacyEntry;
import computer.autonet.service.migrate.LegacyHistory;
import computer.autonet.service.migrate.LegacySource;
import computer.autonet.service.migrate.Migration;
import computer.autonet.service.migrate.MigrationResult;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./autonet migrate}: converts, checks or prints the data of the earlier release. */
@Command(
        name = "migrate",
        mixinStandardHelpOptions = true,
        description = {
            "Convert the data of an earlier release (commit d170c4c) into a new network.",
            "Keeps keys, balances, blobs and models, returns stakes and escrows, and archives the logs.",
            "Never changes OLD."
        },
        footer = {
            "Example: autonet migrate data --genesis net/genesis.json --out migrated",
            "         autonet migrate migrated/archive --check"
        })
public final class MigrateCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(
            paramLabel = "OLD",
            description = "An export, the data folder of a stopped node or demo, or a migration's archive.")
    Path old = Path.of("");

    @Option(
            names = "--genesis",
            paramLabel = "FILE",
            description =
                    "The old genesis file; keystores beside it are copied. Default: an export's own, or one in a folder next to OLD.")
    @Nullable
    Path genesis;

    @Option(names = "--out", paramLabel = "NEW", description = "A new folder for the new network.")
    @Nullable
    Path out;

    @Option(names = "--check", description = "Only check OLD, and show its balances and models.")
    boolean check;

    @Option(names = "--entries", description = "Only check OLD, and print each log entry as a line of JSON.")
    boolean entries;

    @Override
    public Integer call() throws IOException {
        if (Stream.of(out != null, check, entries).filter(given -> given).count() != 1) {
            throw new UserError(
                    "USAGE",
                    "give exactly one of --out, --check and --entries",
                    "see " + Program.called() + " migrate --help");
        }
        try (LegacySource source = LegacySource.open(old, Optional.ofNullable(genesis))) {
            if (out != null) {
                requireNewFolder(out.normalize());
                MigrationResult migrated = new Migration(source, out.normalize(), output::progress)
                        .run(
                                System.currentTimeMillis(),
                                result -> MigrationReport.of(result).json());
                output.print(MigrationReport.of(migrated));
                return 0;
            }
            var history = new LegacyHistory(source);
            if (entries) {
                source.forEachEntry(entry -> output.raw(LegacyEntry.parse(entry).json() + "\n"));
            } else {
                output.print(MigrationReport.of(history.summary()));
            }
            return 0;
        } catch (JournalException e) {
            throw e.toUserError();
        } catch (IllegalArgumentException | CodecException e) {
            throw CliException.ours(
                    "DOES_NOT_HOLD",
                    old + " is damaged: " + e.getMessage(),
                    "use another copy, or export the network again with the earlier release");
        }
    }

    private void requireNewFolder(Path folder) throws IOException {
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw new UserError("FOLDER_EXISTS", folder + " already exists", "name a new folder");
        }
        for (Path above = folder.toAbsolutePath(); above != null; above = above.getParent()) {
            if (Files.exists(above) && above.toRealPath().startsWith(old.toRealPath())) {
                throw new UserError(
                        "FLAG_INVALID",
                        "--out " + folder + " is inside " + old + ", which is never changed",
                        "name a folder outside it");
            }
        }
    }
}
