package computer.autonet.cli.network;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Identity;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code autonet network invitations}: what became of an identity's invitations. */
@Command(
        name = "invitations",
        mixinStandardHelpOptions = true,
        description = "List your invitations, and who has claimed them.",
        footer = {"Example: autonet network invitations --as owner", "To revoke one: autonet mandate revoke NUMBER"})
public final class InvitationsCommand implements Runnable {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Override
    public void run() {
        Identity inviter = signer.key(new Pkcs12KeyFiles()).identity();
        try (Session session = gateway.open(new GrpcConnector())) {
            long now = session.nowMillis();
            List<Report> rows = InvitationGrant.readAll(session, inviter, 0).stream()
                    .map(grant -> new Report()
                            .with("mandate", grant.number())
                            .with("grant", grant.mandate().cap())
                            .with(
                                    "expires",
                                    Instant.ofEpochMilli(grant.mandate().untilMillis()))
                            .with("status", grant.status(now).label())
                            .with("claimed by", grant.claimant()))
                    .toList();
            output.print(new Report().with("inviter", inviter).with("invitations", rows));
        }
    }
}
