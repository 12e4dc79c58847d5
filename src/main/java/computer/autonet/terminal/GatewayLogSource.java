package computer.autonet.terminal;

import computer.autonet.audit.LogSource;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.Risk;
import computer.autonet.protocol.process.Input;
import computer.autonet.v1.GetNetworkRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads a network's logs through a gateway's public API. */
public final class GatewayLogSource implements LogSource {
    /** For one answer. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Session session;

    public GatewayLogSource(Session session) {
        this.session = session;
    }

    /** For exports and backups, which must have the newest entries, also while checkpoints are halted. {@code verify} checks them. */
    public static GatewayLogSource forExport(Session session) {
        return new GatewayLogSource(session.live().accept(Risk.DISPLAY));
    }

    /** For an account's signed commands. It waits for a checkpoint only if the newest lacks one of them. */
    public static GatewayLogSource forCommands(Session session, ProcessId account) {
        if (!session.client().verifies()) {
            return new GatewayLogSource(session);
        }
        Session recent = session.at(Freshness.RECENT);
        long certified = session.await(recent.client().process(account, 0, 1)).nextSlot();
        boolean pending = session.live().accept(Risk.STALE).entries(account, certified).stream()
                .anyMatch(entry -> entry.draft().input() instanceof Input.Signed);
        return new GatewayLogSource(pending ? session.at(Freshness.NEXT) : recent);
    }

    /** Over a gateway that is open already, in this JVM or outside. */
    public static GatewayLogSource of(GatewayApi gateway) {
        return new GatewayLogSource(new Session(gateway, new HostPort("localhost", 0), PATIENCE, () -> {}));
    }

    @Override
    public String genesisJson() {
        return session.await(session.gateway().getNetwork(GetNetworkRequest.getDefaultInstance()))
                .getGenesis()
                .toStringUtf8();
    }

    @Override
    public List<ProcessId> processes() {
        return session.await(session.client().processes());
    }

    @Override
    public List<ProcessId> processes(Kind kind) {
        return session.await(session.client().processes(kind));
    }

    @Override
    public List<ProcessId> processes(Kind kind, String prefix) {
        return prefix.matches("[0-9a-f]{0,64}") ? session.await(session.client().processes(kind, prefix)) : List.of();
    }

    @Override
    public Changes changes(Bytes cursor) {
        return session.await(session.client().changes(cursor));
    }

    @Override
    public List<Bytes> entries(ProcessId process, long fromSlot) {
        return entries(process, fromSlot, PART);
    }

    @Override
    public List<Bytes> entries(ProcessId process, long fromSlot, int most) {
        return session.await(session.client().stored(process, fromSlot, most, PART_BYTES));
    }

    @Override
    public List<Bytes> checkpointEntries(ProcessId committee, long fromSlot, int most) {
        return session.await(session.client().stored(committee, fromSlot, most, PART_BYTES, true));
    }

    @Override
    public Optional<byte[]> blob(BlobId id) {
        return requestBlob(id).get();
    }

    @Override
    public Supplier<Optional<byte[]>> requestBlob(BlobId id) {
        var answer = session.client().findBlob(id);
        return () -> session.awaitTransfer(answer);
    }
}
