package computer.autonet.cli.node;

import computer.autonet.adapter.kubernetes.KubernetesApi;
import computer.autonet.adapter.kubernetes.KubernetesException;
import computer.autonet.client.Trust;
import computer.autonet.port.file.IoFailure;
import computer.autonet.service.kubernetes.ClusterKeeper;
import computer.autonet.support.UserError;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./autonet operator}: keeps a cluster on Kubernetes as its AutonetCluster says (docs/spec/kubernetes.md). */
@Command(
        name = "operator",
        mixinStandardHelpOptions = true,
        description = {
            "Add, remove and replace the nodes of a cluster on Kubernetes, one at a time, until Ctrl-C.",
            "The Helm chart runs it with operator.enabled=true; see docs/operate/kubernetes.md."
        },
        footer = "Example: autonet operator --cluster autonet")
public final class OperatorCommand implements Callable<Integer> {
    private static final long LOOK_MILLIS = 5_000;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            defaultValue = "autonet",
            description = "The AutonetCluster, in the namespace of the account (default: ${DEFAULT-VALUE}).")
    String cluster = "autonet";

    @Option(
            names = "--server",
            paramLabel = "URL",
            defaultValue = "https://kubernetes.default.svc",
            description = "Kubernetes API server (default: ${DEFAULT-VALUE}).")
    URI server = URI.create("https://kubernetes.default.svc");

    @Option(
            names = "--account",
            paramLabel = "DIR",
            defaultValue = "/var/run/secrets/kubernetes.io/serviceaccount",
            description = "Folder with a ServiceAccount's token, ca.crt and namespace, as mounted in pods "
                    + "(default: ${DEFAULT-VALUE}).")
    Path account = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

    @Mixin
    OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws InterruptedException {
        ClusterKeeper keeper = keeper();
        String before = "";
        while (true) {
            String now = look(keeper);
            if (!now.equals(before)) {
                output.line(now, new Report().with("cluster", cluster).with("event", now));
                before = now;
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }

    private ClusterKeeper keeper() {
        try {
            var api = new KubernetesApi(server, account.resolve("token"), Trust.in(account.resolve("ca.crt")));
            String namespace = Files.readString(account.resolve("namespace")).strip();
            return new ClusterKeeper(api, namespace, cluster);
        } catch (IOException e) {
            throw new UserError(
                    "ACCOUNT_MISSING",
                    account + " has no ServiceAccount (" + e.getMessage() + ")",
                    "run it in a pod, as the chart does with operator.enabled=true, or name --account and --server",
                    e);
        }
    }

    /** KUBE-06: whatever Kubernetes answers, or if it does not, the next look may do better. */
    private String look(ClusterKeeper keeper) throws InterruptedException {
        try {
            return keeper.look();
        } catch (KubernetesException e) {
            return switch (e.status()) {
                case HttpURLConnection.HTTP_NOT_FOUND ->
                    "NOT_FOUND: " + e.getMessage() + "; install the chart with operator.enabled=true";
                case HttpURLConnection.HTTP_FORBIDDEN, HttpURLConnection.HTTP_UNAUTHORIZED ->
                    "FORBIDDEN: " + e.getMessage() + "; give the account the rights that the chart's Role has";
                default -> "REFUSED: " + e.getMessage() + "; retrying";
            };
        } catch (IOException e) {
            return "UNAVAILABLE: " + server + " does not answer (" + IoFailure.reason(e) + "); retrying";
        }
    }
}
