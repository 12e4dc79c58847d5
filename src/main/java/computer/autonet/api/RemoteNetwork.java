package computer.autonet.api;

import computer.autonet.base.HostPort;
import computer.autonet.client.RemoteGateway;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GrpcConnector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How to reach a network's gateway. Implement it for mutual TLS, or to choose among several gateways. */
public interface RemoteNetwork {
    /** A gateway at {@code HOST:PORT} without TLS, or at {@code https://HOST} with TLS and the machine's CAs. */
    static RemoteNetwork at(String address) {
        return at(address, "");
    }

    /** A gateway with TLS, whose certificate is signed by a CA in this PEM file. */
    static RemoteNetwork at(String address, Path ca) {
        return at(address, ca.toAbsolutePath().toString());
    }

    private static RemoteNetwork at(String address, String ca) {
        HostPort parsed = AutonetException.guard(() -> {
            List<HostPort> named = GatewayAddress.parse(address, "");
            if (named.size() != 1) {
                throw new UserError("GATEWAY_INVALID", "'" + address + "' is a list", "name one gateway");
            }
            return named.get(0);
        });
        return new RemoteNetwork() {
            @Override
            public RemoteGateway connect() {
                return AutonetException.guard(() -> GrpcConnector.forSession(GatewayAddress.of(parsed, ca), timeout()));
            }

            @Override
            public HostPort address() {
                return parsed;
            }
        };
    }

    /** The gateways of a saved profile, whose answers are checked against its pins and checkpoint. Other networks are unverified. */
    static RemoteNetwork profile(String name) {
        return new ProfileNetwork(name);
    }

    /** Opens a new connection, which the caller closes. */
    RemoteGateway connect();

    /** The address of the latest connection, for error messages. */
    HostPort address();

    /** A trusted checkpoint's id, in hexadecimal. With it, a payment is signed with a new nonce only on a checkpoint's evidence. */
    default Optional<String> checkpoint() {
        return Optional.empty();
    }

    /** How long one request may take. */
    default Duration timeout() {
        return Duration.ofMinutes(1);
    }
}
