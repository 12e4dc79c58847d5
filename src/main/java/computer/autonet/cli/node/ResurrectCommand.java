package computer.autonet.cli.node;

import computer.autonet.audit.Backup;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ./autonet program resurrect}: a program whose network is gone lives on in an empty one (AUDIT-12). */
@Command(
        name = "resurrect",
        mixinStandardHelpOptions = true,
        description = {
            "Verify a program's export, and write it into the empty journal of a node that is stopped.",
            "The program resumes with its memory and funds. Use this only if its network is gone."
        },
        footer = "Example: autonet program resurrect my-token --config node.conf")
public final class ResurrectCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "DIR", description = "The output folder of autonet program export.")
    Path folder = Path.of("");

    @Mixin
    EmptyJournal journal = new EmptyJournal();

    @Override
    public Integer call() {
        output.progress("computing " + folder + " again");
        Backup part = Backup.openPart(folder);
        Report report = journal.restore(output, folder, part);
        output.print(report.with(
                "programs",
                part.programs().stream().map(ResurrectCommand::standing).toList()));
        return 0;
    }

    private static Report standing(ProgramState program) {
        return new Report()
                .with("program", ProgramState.text(program.self()))
                .with("answered", program.answered())
                .with("memory", program.root());
    }
}
