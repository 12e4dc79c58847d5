package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportedLogs;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.ThreeNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/** One payer at each gateway of a cluster, whose receipts are compared with the logs in the end. */
final class PaymentLoad implements AutoCloseable {
    private static final long PAUSE_MILLIS = 400;
    private static final int PAYEES = 16;
    private static final int MORE = 3;
    private static final long SECONDS = 90;

    private final ThreeNodes cluster;
    private final Local stranger = new Local();
    private final List<Receipt> receipts = new CopyOnWriteArrayList<>();
    private final AtomicIntegerArray byGateway = new AtomicIntegerArray(ThreeNodes.NAMES.size());

    /** The indexes of the receipts whose loss the nodes have reported. */
    private final BitSet reported = new BitSet();

    private volatile boolean paying = true;

    PaymentLoad(ThreeNodes cluster) {
        this.cluster = cluster;
        for (int node = 0; node < byGateway.length(); node++) {
            NetworkClient client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(node)));
            SigningKey payer = cluster.keys(node).signer("proposer");
            Hash network = Local.await(client.network(), SECONDS).id();
            pay(
                    node,
                    client,
                    payer,
                    ProcessId.owned(Kind.ACCOUNT, network, payer.identity().address()));
        }
    }

    private void pay(int gateway, NetworkClient client, SigningKey payer, ProcessId account) {
        if (!paying) {
            return;
        }
        var payment =
                new AccountCommand.Transfer(Hash.digest("payee " + count() % PAYEES), Amount.parseTokens("0.001"));
        client.submit(payer, account, payment)
                .thenAccept(receipt -> {
                    receipts.add(receipt);
                    byGateway.incrementAndGet(gateway);
                })
                .whenCompleteAsync(
                        (done, unanswered) -> pay(gateway, client, payer, account),
                        CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS));
    }

    int count() {
        return receipts.size();
    }

    /** Waits until every gateway has acknowledged some further payments. */
    void awaitMore() throws IOException, InterruptedException {
        int[] before =
                IntStream.range(0, byGateway.length()).map(byGateway::get).toArray();
        try {
            Patience.await(
                    "payments through every gateway",
                    SECONDS,
                    () -> IntStream.range(0, before.length)
                            .allMatch(node -> byGateway.get(node) >= before[node] + MORE));
        } catch (AssertionError e) {
            throw new AssertionError(cluster.report(), e);
        }
    }

    /** Excuses the loss of the payments from this one up to now. */
    void reportedLostFrom(int first) {
        reported.set(first, count());
    }

    /** Stops paying, verifies the logs, and returns how many of the excused payments they lack. They must have all others. */
    int verify(Path export) throws Exception {
        paying = false;
        List<Receipt> acknowledged = List.copyOf(receipts);
        var gateway = new NodeGateway(stranger.gateway("127.0.0.1", cluster.gateways.get(0)), stranger.materializer());
        Payments.check(GatewayLogSource.of(gateway), export, List.of());
        var logs = new ExportedLogs(new ExportFolder(export));
        Set<Hash> entries = new HashSet<>();
        logs.processes()
                .forEach(process -> logs.entries(process, 0)
                        .forEach(stored ->
                                entries.add(EntryCodec.read(process, stored).hash())));
        List<Integer> lost = IntStream.range(0, acknowledged.size())
                .filter(index -> !entries.contains(acknowledged.get(index).entryHash()))
                .boxed()
                .toList();
        assertThat(lost).as("payments that were lost without a report").allMatch(reported::get);
        assertThat(lost.isEmpty()).as("whether nothing was lost").isEqualTo(reported.isEmpty());
        return lost.size();
    }

    @Override
    public void close() {
        paying = false;
        stranger.close();
    }
}
