package computer.autonet.cli.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Identity;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.terminal.AddressFile;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Connector;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** An inviter's invitations and their claimants (INVITE-14). Their names are kept in its profile, because the network's logs are public. */
record InvitationList(GatewayOptions gateway) {
    /** Names an invitation after its file. Without a profile, nothing is saved. */
    void remember(Mandate grant, Path invitation) throws IOException {
        Optional<Path> folder = names();
        if (folder.isPresent()) {
            Folders.createPrivate(folder.get());
            String name = String.valueOf(invitation.getFileName()).replaceFirst("(?<=.)\\.invite$", "");
            WholeFile.replacePrivate(nameFile(folder.get(), grant), UTF_8.encode(name));
        }
    }

    /** @param addresses a file to which the claimants are written */
    Report report(Connector connector, Identity inviter, Optional<Path> addresses) throws IOException {
        try (Session session = gateway.open(connector)) {
            // The claimants become members, who read private data, so the log is verified.
            return report(inviter, InvitationGrant.readAll(session, inviter, 0), session.nowMillis(), addresses);
        }
    }

    Report report(Identity inviter, Collection<InvitationGrant> grants, long nowMillis, Optional<Path> addresses)
            throws IOException {
        Set<Identity> struck =
                claimants(grants.stream().filter(InvitationGrant::struck).toList());
        List<Report> rows = new ArrayList<>();
        Map<Identity, String> members = new LinkedHashMap<>();
        for (InvitationGrant grant : grants) {
            Optional<String> name = name(grant.mandate());
            boolean excluded = grant.claimant().filter(struck::contains).isPresent();
            grant.claimant()
                    .filter(who -> !excluded)
                    .ifPresent(who -> members.put(who, name.orElse("mandate " + grant.number())));
            rows.add(new Report()
                    .with("mandate", grant.number())
                    .with("name", name)
                    .with("grant", grant.mandate().cap())
                    .with("expires", Instant.ofEpochMilli(grant.mandate().untilMillis()))
                    .with(
                            "status",
                            excluded ? "struck" : grant.status(nowMillis).label())
                    .with("claimed by", grant.claimant()));
        }
        if (addresses.isPresent()) {
            AddressFile.write(addresses.get(), members);
        }
        return new Report().with("inviter", inviter).with("file", addresses).with("invitations", rows);
    }

    /** All invitations of the one person that a name, a mandate's number or an address stands for. */
    List<InvitationGrant> find(Collection<InvitationGrant> grants, String who) throws IOException {
        List<InvitationGrant> named = new ArrayList<>();
        for (InvitationGrant grant : grants) {
            if (who.equals(Long.toString(grant.number()))
                    || grant.claimant()
                            .map(Identity::toString)
                            .filter(who::equalsIgnoreCase)
                            .isPresent()
                    || name(grant.mandate()).filter(who::equalsIgnoreCase).isPresent()) {
                named.add(grant);
            }
        }
        Set<Identity> people = claimants(named);
        if (named.isEmpty() || people.size() > 1) {
            throw CliException.users(
                    "NAME_UNKNOWN",
                    "'" + who + "' matches "
                            + (named.isEmpty() ? "none of your invitations" : "the invitations of several addresses"),
                    "give a mandate's number or a whole address from network invitations");
        }
        return grants.stream()
                .filter(grant -> named.contains(grant)
                        || grant.claimant().filter(people::contains).isPresent())
                .toList();
    }

    private static Set<Identity> claimants(List<InvitationGrant> grants) {
        return grants.stream().flatMap(grant -> grant.claimant().stream()).collect(Collectors.toSet());
    }

    private Optional<String> name(Mandate grant) throws IOException {
        Optional<Path> file = names().map(folder -> nameFile(folder, grant)).filter(Files::isRegularFile);
        return file.isPresent() ? Optional.of(TextFile.read(file.get()).strip()) : Optional.empty();
    }

    private Optional<Path> names() {
        return gateway.gateway
                .profile()
                .map(profile -> ProfileStore.ofUser().folder(profile.name()).resolve("invitations"));
    }

    private static Path nameFile(Path folder, Mandate grant) {
        return folder.resolve(grant.holder().toString());
    }
}
