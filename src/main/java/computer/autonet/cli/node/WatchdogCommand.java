package computer.autonet.cli.node;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Witness;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.work.training.replay.Watchdog;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.service.work.Console;
import computer.autonet.support.Cores;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.PercentConverter;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./autonet watchdog}: checks a project's published rounds and challenges what is false (CHAL-08). */
@Command(
        name = "watchdog",
        mixinStandardHelpOptions = true,
        description = {
            "Replay a share of a project's accepted work, and challenge what fails.",
            "Checks every average. Ends when the project is complete and all its rounds are settled.",
            "Exit 1 if a round became final before it could be checked."
        },
        footer = "Example: autonet watchdog --project HEX --as carol --share 100%%")
public final class WatchdogCommand implements Callable<Integer> {
    private static final long POLL_MILLIS = 1_000;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayAddress gateway = new GatewayAddress();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Option(names = "--project", required = true, paramLabel = "ID", description = "The project to watch.")
    String project = "";

    @Option(
            names = "--share",
            paramLabel = "PERCENT",
            converter = PercentConverter.class,
            description = "Share of the accepted updates to replay in full; default: 25%%.")
    long share = Law.WHOLE / 4;

    private final Set<ContestedWork> checked = new HashSet<>();

    @Override
    public Integer call() throws InterruptedException {
        if (share < 0 || share > Law.WHOLE) {
            throw new UserError("FLAG_INVALID", "--share is " + Unit.SHARE.write(share), "give 0% to 100%");
        }
        ProcessId id = gateway.process(Kind.PROJECT, project);
        SigningKey key = signer.key(new Pkcs12KeyFiles());
        try (var node = RemoteNode.connect(gateway, Witness.NONE)) {
            ChallengeTerms terms = node.client()
                    .state(id, ProjectState.Founded.class)
                    .toCompletableFuture()
                    .join()
                    .flatMap(state -> state.terms().challenges())
                    .orElseThrow(() -> new UserError(
                            "NO_COURT",
                            id.brief() + " names no court, so nothing in it can be challenged",
                            "watch a project created with --court"));
            Amount bond = new ChallengeFiler(node.client(), key).requireBond(terms.court());
            output.progress("watching " + id.brief() + "; a challenge at "
                    + terms.court().brief() + " costs " + bond.briefUp() + " ATN; Ctrl-C ends");
            var watchdog = new Watchdog(
                    node.client(), DispatchingTrainer.withThreads(Cores.DEFAULT_THREADS), key, id, share, this::print);
            while (turn(watchdog)) {
                Thread.sleep(POLL_MILLIS);
            }
            output.progress("results checked: " + checked.size());
            if (!watchdog.missedRounds().isEmpty()) {
                throw CliException.ours(
                        "ROUNDS_UNCHECKED",
                        "rounds " + watchdog.missedRounds() + " became final before they were checked",
                        "remove the cause in the lines above, or lower --share; task repeat still checks an update");
            }
        }
        return 0;
    }

    private boolean turn(Watchdog watchdog) {
        List<Integer> known = watchdog.missedRounds();
        try {
            return watchdog.turn();
        } catch (CompletionException e) {
            output.progress("the gateway does not answer: " + Causes.of(e).getMessage());
            return true;
        } finally {
            watchdog.missedRounds().stream()
                    .filter(round -> !known.contains(round))
                    .forEach(round -> new Console(new EventPrinter(output))
                            .say(
                                    "missed",
                                    "round " + round + " became final unchecked",
                                    fields -> fields.with("round", round)));
        }
    }

    private void print(String event, ContestedWork work, String detail) {
        if (event.equals("checked") || event.equals("challenged")) {
            checked.add(work);
        }
        new Console(new EventPrinter(output))
                .say(
                        event,
                        work.describe() + ": " + detail,
                        fields -> fields.with("task", work.task())
                                .with("solver", work.solver())
                                .with("detail", detail));
    }
}
