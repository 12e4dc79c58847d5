package computer.autonet.cli.migrate;

import computer.autonet.service.migrate.LegacyHistory;
import computer.autonet.service.migrate.MigrationResult;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.Report;

/** The output of {@code migrate}. */
public final class MigrationReport {
    private MigrationReport() {}

    public static Report of(MigrationResult result) {
        return of(result.history())
                .with("network", result.network())
                .with("genesis", result.genesis())
                .with("archive", result.archive())
                .with(
                        "start",
                        Program.called() + " node --config "
                                + Program.word(result.nodeSettings().toString()))
                .with(
                        "keystores",
                        result.keystores().stream().map(MigrationReport::row).toList())
                .with(
                        "mandates to sign",
                        result.mandates().stream().map(MigrationReport::row).toList())
                .with(
                        "projects to sign",
                        result.projects().stream().map(MigrationReport::row).toList());
    }

    static Report of(LegacyHistory.Summary history) {
        return new Report()
                .with("old network", history.network())
                .with("processes", history.processes())
                .with("entries", history.entries())
                .with("blobs", history.blobs())
                .with("issued", history.issued())
                .with("found", history.found())
                .with(
                        "balances",
                        history.balances().stream().map(MigrationReport::row).toList())
                .with(
                        "models",
                        history.models().stream().map(MigrationReport::row).toList());
    }

    private static Report row(LegacyHistory.Balance balance) {
        Report row = new Report().with("owner", balance.owner());
        return balance.asset().isAtn()
                ? row.with("balance", balance.amount())
                : row.with("balance", balance.asset().write(balance.amount())).with("asset", balance.asset());
    }

    private static Report row(LegacyHistory.Model model) {
        return new Report()
                .with("project", model.project())
                .with("round", model.round())
                .with("blob", model.blob().toString())
                .with("present", model.present());
    }

    private static Report row(MigrationResult.Keystore keystore) {
        return new Report()
                .with("keystore", keystore.file())
                .with("names", keystore.names().map(names -> String.join(",", names)));
    }

    private static Report row(MigrationResult.Mandate mandate) {
        return new Report()
                .with("owner", mandate.owner())
                .with("mandate", mandate.number())
                .with("not before", mandate.notBefore())
                .with("command", mandate.command());
    }

    private static Report row(MigrationResult.Project project) {
        return new Report()
                .with("owner", project.owner())
                .with("project", project.id())
                .with("command", project.command());
    }
}
