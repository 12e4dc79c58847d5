package computer.autonet.cli.project;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.court.ProjectReports;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The arguments of {@code project report}, and the filing of that report (REPORT-01). */
final class ProjectReportOptions {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Parameters(index = "0", paramLabel = "ID", description = "The project.")
    String project = "";

    @Parameters(
            index = "1",
            paramLabel = "STATEMENT",
            description = "Which principle it breaks, and how. This is public.")
    String statement = "";

    int file(CliContext context) {
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            session.require(RulesFeature.PROJECT_REPORTS);
            ProcessId id = session.process(Kind.PROJECT, project);
            String name = session.at(Freshness.FIXED).project(id).terms().name();
            ProjectReports.Filed filed = new ProjectReports(session.client()).file(key, id, statement);
            output.print(new Report()
                    .with("project", id)
                    .with("name", name)
                    .with("trial", filed.trial())
                    .with("court", filed.venue().court())
                    .with("locked", filed.venue().deposit())
                    .withCost("bond", filed.venue().bond())
                    .with(
                            "next",
                            Program.called() + " jury show " + filed.trial().brief()));
        }
        return 0;
    }
}
