package computer.autonet.gateway.http;

import computer.autonet.base.ProcessId;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.service.node.Node;
import computer.autonet.service.work.Console;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.testkit.PacedRounds;
import computer.autonet.testkit.TinyProject;
import computer.autonet.testkit.WorkingNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine;

/** A new node with a project of two rounds, of which the first is published and the second is not yet paid for. */
final class FirstRound {
    private FirstRound() {}

    @FunctionalInterface
    interface Sequel {
        void run(Node node, ProcessId project, PacedRounds rounds) throws Exception;
    }

    /** Output goes where that of its command does. */
    private static final class Printing {
        @CommandLine.Mixin
        OutputOptions output = new OutputOptions();
    }

    /** The node runs until {@code sequel} returns. */
    static void publish(Path folder, Sequel sequel) throws Exception {
        OutputOptions output = CommandLine.populateCommand(new Printing()).output;
        try (var working = new WorkingNode(folder, "autonet.http.port = 0", new Console(new EventPrinter(output)))) {
            NetworkClient client = working.node.client();
            ProcessId project = new TinyProject(2, 2, 3, PhaseTimes.each(300_000), Optional.of(WorkingNode.PROPOSER))
                    .found(client, WorkingNode.OWNER, 1);
            try (var rounds = new PacedRounds(client, WorkingNode.OWNER, project, Duration.ZERO)) {
                rounds.await(working::report);
                System.out.println(working.report());
                sequel.run(working.node, project, rounds);
            }
        }
    }
}
