package computer.autonet.cli.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.pipe.StandardContext;
import computer.autonet.client.RefusedException;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfileOption;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet network join}: turns an invitation into a funded identity and a profile. */
@Command(
        name = "join",
        mixinStandardHelpOptions = true,
        description = {
            "Accept an invitation: create a key, claim the grant, and save a profile as the current one.",
            "After an interruption, the same command finishes."
        },
        footer = "Example: autonet network join bob.invite && autonet worker --auto")
public final class JoinCommand implements Callable<Integer> {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "FILE", description = "The file that network invite wrote.")
    Path file = Path.of("");

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "The name of the new profile and its identity. Default: the file's name.")
    @Nullable
    String profileName;

    @Option(
            names = "--gateway",
            paramLabel = "HOST:PORT",
            description = "Gateways to use and save instead of the invitation's, comma-separated.")
    @Nullable
    String gateway;

    @Option(
            names = "--client-certificate",
            paramLabel = "DIR",
            defaultValue = "${env:AUTONET_CLIENT_CERTIFICATE:-}",
            description = "For mutual TLS: a folder with your tls.crt and tls.key (AUTONET_CLIENT_CERTIFICATE).")
    String clientCertificate = "";

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File whose first line is the new keystore's password; else " + KeystoreOptions.PASSWORD
                    + ", else one is generated and saved in the profile.")
    @Nullable
    Path passwordFile;

    private final CliContext context;

    public JoinCommand() {
        this(StandardContext.create());
    }

    public JoinCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        NetworkInvitation invitation = InvitationFile.read(file);
        ProfileStore store = ProfileStore.ofUser();
        var folder = new JoinFolder(
                store,
                JoinFolder.interrupted(store, invitation).orElseGet(this::name),
                invitation,
                Optional.ofNullable(passwordFile).map(path -> ProfileCommands.savedFile("--password-file", path)));
        boolean fresh = Files.notExists(folder.path());
        List<HostPort> gateways = gateways(invitation);
        Optional<Path> certificate = Optional.of(clientCertificate)
                .filter(path -> !path.isEmpty())
                .map(path -> Path.of(path).toAbsolutePath().normalize());
        if (certificate.isPresent()
                && invitation.authority().isEmpty()
                && !gateways.stream().allMatch(HostPort::https)) {
            throw CliException.users(
                    "CA_MISSING",
                    "a client certificate needs TLS, which the invitation's gateways do not use",
                    "leave out --client-certificate and AUTONET_CLIENT_CERTIFICATE");
        }
        try (InvitationClaim claim = connect(invitation, gateways, certificate)) {
            InvitationGrant grant = claim.grant();
            Optional<ProcessId> court = claim.court();
            // Before anything is written. Only a key that is already here can be the claimant.
            if (fresh) {
                requireOpen(claim, grant);
            }
            try (OwnedFile unused = store.lock()) {
                SigningKey key = claimGrant(claim, grant, folder);
                claim.register(key);
                // Later commands use the first gateway that accepts a connection, so the one that works goes first.
                List<HostPort> ordered = Stream.concat(Stream.of(claim.gateway()), gateways.stream())
                        .distinct()
                        .toList();
                report(invitation, folder.finish(ordered, certificate, court), key.identity());
            }
        }
        verifyCheckpoint(GatewayAddress.of(store, store.read(folder.name())));
        return 0;
    }

    /** The first connection verifies and saves the newest checkpoint, or says why it cannot. The join is complete either way. */
    private void verifyCheckpoint(GatewayAddress place) {
        place.sendNotesTo(output::progress);
        try {
            context.connector().connect(place, TIMEOUT).close();
        } catch (CliException | RefusedException e) {
            output.progress("warning: " + e.getMessage());
        }
    }

    /** {@code --gateway} changes the address, and never turns off the invitation's TLS. */
    private List<HostPort> gateways(NetworkInvitation invitation) {
        if (gateway == null) {
            return invitation.gateways();
        }
        boolean needsHttps = invitation.hasTls() && invitation.authority().isEmpty();
        return GatewayAddress.parse(gateway, "").stream()
                .map(each -> new HostPort(each.host(), each.port(), each.https() || needsHttps))
                .toList();
    }

    private String name() {
        if (profileName != null) {
            return profileName;
        }
        String stem = String.valueOf(file.getFileName())
                .toLowerCase(Locale.ROOT)
                .replaceFirst("\\..*", "")
                .replaceAll("[^a-z0-9_]+", "-")
                .replaceAll("^-|-$", "");
        return ProfileStore.isName(stem) ? stem : "default";
    }

    private InvitationClaim connect(NetworkInvitation invitation, List<HostPort> gateways, Optional<Path> certificate)
            throws IOException {
        if (invitation.authority().isEmpty()) {
            return InvitationClaim.connect(
                    context.connector(),
                    invitation,
                    GatewayAddress.of(gateways, Optional.empty(), certificate),
                    TIMEOUT);
        }
        try (var scratch = PrivateFolder.temporary()) {
            Path authority = Files.writeString(
                    scratch.path().resolve("ca.crt"), invitation.authority().get(), UTF_8);
            return InvitationClaim.connect(
                    context.connector(),
                    invitation,
                    GatewayAddress.of(gateways, Optional.of(authority), certificate),
                    TIMEOUT);
        }
    }

    private static void requireOpen(InvitationClaim claim, InvitationGrant grant) {
        Optional<CliException> refusal = claim.refusal(grant);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        claim.requireFunds();
    }

    /** Returns the key that has received the grant, now or in an interrupted run. */
    private static SigningKey claimGrant(InvitationClaim claim, InvitationGrant grant, JoinFolder folder)
            throws IOException {
        if (folder.isTaken()) {
            requireOpen(claim, grant);
            throw CliException.users(
                    "PROFILE_EXISTS",
                    "there is already a profile '" + folder.name() + "'",
                    "give the new one another name with --profile");
        }
        Optional<SigningKey> existing = folder.existingKey();
        if (existing.isPresent() && grant.claimant().equals(existing.map(SigningKey::identity))) {
            folder.begin();
            return existing.get();
        }
        requireOpen(claim, grant);
        boolean fresh = Files.notExists(folder.path());
        folder.begin();
        SigningKey key;
        try {
            key = existing.isPresent() ? existing.get() : folder.createKey();
        } catch (IOException | RuntimeException e) {
            discard(folder, fresh);
            throw e;
        }
        InvitationGrant after = claim.claim(grant, key.identity());
        if (!after.claimant().equals(Optional.of(key.identity()))) {
            discard(folder, fresh);
            throw claim.refusal(after).orElseThrow();
        }
        return key;
    }

    /** INVITE-07: a key that was here before may hold money, and stays. */
    private static void discard(JoinFolder folder, boolean fresh) throws IOException {
        if (fresh) {
            Folders.delete(folder.path());
        } else {
            folder.end();
        }
    }

    private void report(NetworkInvitation invitation, Profile profile, Identity identity) {
        output.print(new Report()
                .with("profile", profile.name())
                .with("network", invitation.network())
                .with("gateways", GatewayAddress.format(profile.gateways()))
                .with("inviter", invitation.inviter())
                .with("address", identity)
                .with("grant", invitation.grant())
                .with("court", profile.court())
                .with("keystore", profile.keystore())
                .with("password file", profile.passwordFile())
                .with("next", Program.called() + " worker --auto"));
        output.progress("back up the keystore and its password: they are the only key to this account");
        ProfileOption.overrides(profile.passwordFile().isPresent()).forEach(output::progress);
    }
}
