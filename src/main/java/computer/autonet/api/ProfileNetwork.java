package computer.autonet.api;

import computer.autonet.base.HostPort;
import computer.autonet.client.RemoteGateway;
import computer.autonet.support.Activity;
import computer.autonet.support.ProgressScope;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SessionSource;
import computer.autonet.terminal.profile.ProfileStore;
import java.util.function.Consumer;

/** The network of a saved profile, which is read again for each connection. */
final class ProfileNetwork implements RemoteNetwork, SessionSource {
    private final ProfileStore store = ProfileStore.ofUser();
    private final String name;
    private volatile GatewayAddress latest;

    ProfileNetwork(String name) {
        this.name = name;
        this.latest = read(store, name);
    }

    private static GatewayAddress read(ProfileStore store, String name) {
        return AutonetException.guard(() -> GatewayAddress.of(store, store.read(name)));
    }

    private GatewayAddress next() {
        GatewayAddress place = read(store, name);
        latest = place;
        return place;
    }

    @Override
    public Session open() {
        GatewayAddress place = next();
        Consumer<Activity> progress = ProgressScope.listener();
        place.sendNotesTo(line -> progress.accept(Activity.of(line)));
        return new GrpcConnector().connect(place, timeout());
    }

    @Override
    public RemoteGateway connect() {
        return AutonetException.guard(() -> GrpcConnector.forSession(next(), timeout()));
    }

    @Override
    public HostPort address() {
        return latest.address();
    }
}
