package computer.autonet.terminal;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Timer;
import computer.autonet.client.Trust;
import computer.autonet.client.Verification;
import computer.autonet.client.Witness;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.IoFailure;
import computer.autonet.support.net.Egress;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfileConnection;
import computer.autonet.terminal.profile.ProfileConnection.Link;
import computer.autonet.terminal.profile.ProfileOption;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.terminal.profile.SavedCheckpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Option;

/** The gateway to connect to. From a comma-separated list, the first reachable one is used. */
@Topic("Gateway")
public final class GatewayAddress {
    public static final String VARIABLE = "AUTONET_GATEWAY";
    public static final String TRUST = "--trust-gateway";

    private static final int MAX_PEM_BYTES = 4 << 20;

    @Option(
            names = "--gateway",
            paramLabel = "HOST:PORT",
            defaultValue = "${env:AUTONET_GATEWAY:-127.0.0.1:9090}",
            description = "The node's gateway, or https://HOST (default: 127.0.0.1:9090; AUTONET_GATEWAY).")
    public String gateway = "127.0.0.1:9090";

    /** How many of them were given up. */
    private int gone;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:AUTONET_CA:-}",
            description = "CA certificate for a gateway that uses TLS, such as the ca.crt from network create "
                    + "(AUTONET_CA).")
    String authority = "";

    @Option(
            names = "--client-certificate",
            paramLabel = "DIR",
            defaultValue = "${env:AUTONET_CLIENT_CERTIFICATE:-}",
            description = "For mutual TLS: a folder with your tls.crt and tls.key (AUTONET_CLIENT_CERTIFICATE).")
    String certificate = "";

    private Optional<Profile> profile = Optional.empty();
    private Optional<SavedCheckpoint> checkpoint = Optional.empty();
    private ProfilePins pins = ProfilePins.inMemory();
    private boolean boundsClock;
    public final GatewayNotes notes = new GatewayNotes();
    public boolean trustsGateway;

    /** The gateways of a profile, with its pins. */
    public static GatewayAddress of(ProfileStore store, Profile saved) {
        GatewayAddress place = of(saved.gateways(), saved.authority(), saved.clientCertificate());
        place.use(store, saved);
        return place;
    }

    /** Several gateways, tried in order. */
    public static GatewayAddress of(List<HostPort> addresses, Optional<Path> authority, Optional<Path> certificate) {
        var place = new GatewayAddress();
        place.gateway = format(addresses);
        place.authority = authority.map(Path::toString).orElse("");
        place.certificate = certificate.map(Path::toString).orElse("");
        return place;
    }

    /** A gateway without TLS. */
    public static GatewayAddress of(HostPort address) {
        var place = new GatewayAddress();
        place.gateway = address.toString();
        return place;
    }

    /** @param authority the file of the one that signed its certificate; empty: it has no TLS */
    public static GatewayAddress of(HostPort address, String authority) {
        GatewayAddress place = of(address);
        place.authority = authority;
        return place;
    }

    /** Takes from the profile what neither a flag nor a variable sets. */
    public void fill(Profile saved, GivenFlags given) {
        use(ProfileStore.ofUser(), saved);
        if (!ProfileOption.isSet(given, "--gateway", VARIABLE)) {
            gateway = format(saved.gateways());
        }
        if (!ProfileOption.isSet(given, "--ca", "AUTONET_CA")) {
            authority = saved.authority().map(Path::toString).orElse("");
        }
        if (!ProfileOption.isSet(given, "--client-certificate", "AUTONET_CLIENT_CERTIFICATE")) {
            certificate = saved.clientCertificate().map(Path::toString).orElse("");
        }
    }

    private void use(ProfileStore store, Profile saved) {
        profile = Optional.of(saved);
        checkpoint = Optional.of(new SavedCheckpoint(store, saved));
        pins = new ProfilePins(Optional.of(store), saved.name(), notes::note);
    }

    /** Has the clock checked although there is no profile yet. */
    public void boundClock() {
        boundsClock = true;
    }

    /** Receives what is unverified, and the waits for checkpoints. Any thread may call it. */
    public void sendNotesTo(Consumer<String> lines) {
        notes.sendTo(lines, false);
    }

    public boolean requiresProofs() {
        return isOwn() && !trustsGateway && pins.proofs() == ProfilePins.ProofMode.REQUIRED;
    }

    /** A session over a connection to this address, with the profile's pins and mode. */
    public Session session(GatewayApi raw, Duration timeout, Timer timer, Runnable onClose) {
        return session(new Link(raw, address(), timeout, Witness.NONE, timer), Optional.empty(), onClose);
    }

    /** INVITE-17: every client outside a node is made here. {@code onClose} also runs if this fails. */
    Session session(Link link, Optional<Hash> stated, Runnable onClose) {
        try {
            boolean pinned = isOwn();
            NetworkClient client = pinned ? pinnedClient(link, stated) : trustingClient(link);
            if (!client.verifies() && !trustsGateway) {
                stated.or(this::checkpoint).ifPresent(client::trustCheckpoint);
            }
            return link.session(client, pinned ? pins : ProfilePins.inMemory(), onClose);
        } catch (RuntimeException e) {
            onClose.run();
            throw e;
        }
    }

    private NetworkClient pinnedClient(Link link, Optional<Hash> stated) {
        var connection = new ProfileConnection(link, pins, checkpoint.orElseThrow(), notes);
        return trustsGateway ? connection.unverified("of " + TRUST) : connection.client(stated);
    }

    private NetworkClient trustingClient(Link link) {
        notes.note(ProfileConnection.unverifiedNote(
                address(), trustsGateway ? "of " + TRUST : "no profile in use lists it"));
        return boundsClock
                ? new NetworkClient(
                        link.raw(),
                        link.witness(),
                        link.timer(),
                        new Verification(address().toString(), Optional.empty(), Verification.Listener.NONE))
                : new NetworkClient(link.raw(), link.witness(), link.timer());
    }

    private boolean isOwn() {
        return profile.filter(saved -> saved.gateways().contains(address())).isPresent();
    }

    /** The profile that applies to this command. */
    public Optional<Profile> profile() {
        return profile;
    }

    /** The profile's checkpoint, unless a flag names another gateway, which may serve another network. */
    public Optional<Hash> checkpoint() {
        return profile.filter(saved -> isOwn()).flatMap(Profile::checkpoint);
    }

    /** The profile's court, under the same condition. */
    public Optional<ProcessId> court() {
        return profile.filter(saved -> isOwn()).flatMap(Profile::court);
    }

    /** The file of CA certificates; empty without TLS. */
    public Optional<Path> authorityFile() {
        return authority.isEmpty() ? Optional.empty() : Optional.of(Path.of(authority));
    }

    /** The folder of the client's certificate, for mutual TLS. */
    public Optional<Path> certificateFolder() {
        return certificate.isEmpty() ? Optional.empty() : Optional.of(Path.of(certificate));
    }

    /**
     * The TLS settings for the current gateway: the pinned CA, or the machine's CAs for an {@code https} address. Empty without TLS.
     *
     * @throws CliException if a file has no certificate or key
     */
    public Optional<SSLContext> tls() {
        return tls(Egress.SYSTEM);
    }

    Optional<SSLContext> tls(Egress egress) {
        Optional<Path> own = certificateFolder();
        if (authority.isEmpty() && !address().https()) {
            if (own.isPresent()) {
                throw CliException.users(
                        "CA_MISSING",
                        "--client-certificate requires --ca or an https:// gateway",
                        "pass the gateway's CA certificate with --ca");
            }
            return Optional.empty();
        }
        SSLContext trusting = authority.isEmpty() ? egress.tls() : pinned();
        return Optional.of(own.isPresent() ? mutual(own.get(), egress) : trusting);
    }

    private SSLContext pinned() {
        try {
            BoundedInput.requireSize(Path.of(authority), MAX_PEM_BYTES, "a PEM file");
            return Trust.in(Path.of(authority));
        } catch (IOException e) {
            throw CliException.users(
                    "CA_UNREADABLE",
                    "--ca " + authority + ": " + IoFailure.reason(e),
                    "name a PEM file with certificates");
        }
    }

    private SSLContext mutual(Path own, Egress egress) {
        try {
            for (String name : List.of("tls.key", "tls.crt")) {
                BoundedInput.requireSize(own.resolve(name), MAX_PEM_BYTES, "a PEM file");
            }
            return authority.isEmpty()
                    ? egress.tls(Trust.keyManagers(own))
                    : Trust.in(Path.of(authority), Optional.of(own));
        } catch (IOException e) {
            throw CliException.users(
                    "CERTIFICATE_UNREADABLE",
                    "--client-certificate " + certificate + ": "
                            + IoFailure.of(e).cause(),
                    "name a folder with tls.crt and its tls.key (PKCS #8 without a password)");
        }
    }

    /**
     * Where it listens; of several the first that was not given up.
     *
     * @throws CliException if one of them is no address
     */
    public HostPort address() {
        return addresses().get(gone);
    }

    /** Gives up the one that was asked; false, and nothing changes, if there is no other. */
    public boolean next() {
        boolean another = gone + 1 < addresses().size();
        gone += another ? 1 : 0;
        return another;
    }

    /** All gateways, in the order in which they are tried. */
    public List<HostPort> addresses() {
        return parse(gateway, gateway.equals(System.getenv(VARIABLE)) ? VARIABLE + ": " : "");
    }

    /** As {@code --gateway} takes them. */
    public static String format(List<HostPort> addresses) {
        return String.join(",", addresses.stream().map(HostPort::toString).toList());
    }

    /**
     * Reads a comma-separated list of gateways.
     *
     * @param from begins the error's text, such as {@code "--address: "}
     * @throws CliException GATEWAY_INVALID
     */
    public static List<HostPort> parse(String list, String from) {
        try {
            // A login is refused whole: split at a comma, a part of its password would be quoted as a wrong port.
            Stream<String> parts = list.contains("@") ? Stream.of(list) : Stream.of(list.split(",", -1));
            List<HostPort> addresses = parts.map(HostPort::parseGateway).toList();
            if (addresses.stream().allMatch(address -> address.port() > 0)) {
                return addresses;
            }
        } catch (IllegalArgumentException e) {
            throw CliException.users("GATEWAY_INVALID", from + e.getMessage());
        }
        throw CliException.users(
                "GATEWAY_INVALID",
                from + "no node listens at port 0",
                "write the port that the node printed at its start");
    }

    /** The process with this id. Only a short id needs a connection, to look it up (CLI-12). */
    public ProcessId process(Kind kind, String text) {
        if (!Session.isShort(text)) {
            return Parse.process(kind, text);
        }
        try (Session session = new GrpcConnector().connect(this, Duration.ofMinutes(1))) {
            return session.process(kind, text);
        }
    }
}
