package computer.autonet.cli.network;

import computer.autonet.base.Identity;
import computer.autonet.cli.pipe.StandardContext;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet network strike}: removes an invited person from the inviter's member list (INVITE-20). */
@Command(
        name = "strike",
        mixinStandardHelpOptions = true,
        description = {
            "Remove a person from your member list, and withdraw their invitation if it is open.",
            "They keep their key, their ATN, and their access to existing projects."
        },
        footer = "Example: autonet network strike bob --out members.txt")
public final class StrikeCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Parameters(paramLabel = "WHO", description = "A name, mandate number or address from network invitations.")
    String who = "";

    @Option(names = "--out", paramLabel = "FILE", description = "Also write the remaining members' addresses.")
    @Nullable
    Path out;

    @Option(names = "--undo", description = "Put a struck person back on the list.")
    boolean undo;

    private final CliContext context;

    public StrikeCommand() {
        this(StandardContext.create());
    }

    public StrikeCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        SigningKey key = signer.key(context.keyFiles());
        Identity inviter = key.identity();
        var list = new InvitationList(gateway);
        try (Session session = gateway.open(context.connector())) {
            List<InvitationGrant> chosen = list.find(InvitationGrant.readAll(session, inviter, 0), who);
            // First, because a mark needs a free place among the account's mandates.
            revokeObsolete(session, key, undo ? List.of() : chosen);
            for (InvitationGrant grant : chosen) {
                if (grant.struck() == undo) {
                    var mark = new StrikeMark(grant.mandate().holder(), !undo);
                    session.submit(key, new AccountCommand.GrantMandate(mark.mandate(session.nowMillis()), 0));
                }
            }
            Collection<InvitationGrant> grants = InvitationGrant.readAll(session, inviter, 0);
            if (list.find(grants, who).stream().anyMatch(grant -> grant.struck() == undo)) {
                throw CliException.ours(
                        "OUTCOME_UNKNOWN", "your account's log does not show the change", "repeat the command");
            }
            revokeObsolete(session, key, List.of());
            output.print(list.report(inviter, grants, session.nowMillis(), Optional.ofNullable(out)));
        }
        if (out == null) {
            output.progress(
                    "warning: member files are unchanged; write them again with network invitations --out FILE");
        }
        if (!undo) {
            output.progress(
                    "note: they keep their ATN, and their access to existing projects, studies and circles; see docs/network/invitations.md");
        }
        return 0;
    }

    /** Revokes these invitations, and all marks, which count by their entries in the log. */
    private static void revokeObsolete(Session session, SigningKey key, List<InvitationGrant> invitations) {
        AccountState account = session.await(
                        session.client().account(key.identity().address()))
                .state();
        account.mandates().forEach((number, grant) -> {
            if (StrikeMark.in(grant.mandate()).isPresent()
                    || invitations.stream().anyMatch(each -> each.number() == number)) {
                session.submit(key, new AccountCommand.RevokeMandate(number));
            }
        });
    }
}
