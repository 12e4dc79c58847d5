package computer.autonet.cli.governance;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Risk;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet circle}: multi-signature groups. */
@Command(
        name = "circle",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = {
            "Approve or decline proposals of a circle, a multisignature organisation.",
            "Create a circle with dao create --charter circle, and a proposal with proposal create."
        })
public final class CircleCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public CircleCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: approve or decline");
    }

    @Command(
            name = "approve",
            mixinStandardHelpOptions = true,
            description = "Sign a proposal. It takes effect once it has enough signatures.",
            footer = "Example: autonet circle approve proposal:1234abcd --as alice")
    int approve(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin DigestOption digest,
            @Parameters(paramLabel = "ID", description = "The proposal.") String proposal) {
        return sign(output, gateway, signer, digest, proposal, 1);
    }

    @Command(
            name = "decline",
            mixinStandardHelpOptions = true,
            description = "Decline to sign a proposal. It fails once too few possible signers remain.",
            footer = "Example: autonet circle decline proposal:1234abcd --as alice")
    int decline(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin DigestOption digest,
            @Parameters(paramLabel = "ID", description = "The proposal.") String proposal) {
        return sign(output, gateway, signer, digest, proposal, 0);
    }

    private int sign(
            OutputOptions output,
            GatewayOptions gateway,
            SignerOptions signer,
            DigestOption digest,
            String proposal,
            int choice) {
        SigningKey key = signer.key(equipment.keyFiles());
        if (choice == 1
                && key.scheme() == SignatureScheme.HYBRID
                && digest.expected().isEmpty()) {
            // CLOUD-15: otherwise classical checkpoints would decide what the key signs.
            throw CliException.users(
                    "DIGEST_MISSING",
                    "a hybrid key approves only content that you name",
                    "read it with " + Program.called() + " proposal show " + proposal
                            + ", and pass its digest with --digest");
        }
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProposalRules.KIND, proposal);
            output.print(sign(session, key, id, choice, digest.expected()));
        }
        return 0;
    }

    /** @param choice 1 approves, and 0 declines */
    static Report sign(Session session, SigningKey key, ProcessId id, int choice, Optional<String> digest) {
        Motion motion = ProposalCommands.motion(session, id);
        Hash seen = DigestOption.confirm(session, digest, VoteDigests.of(motion));
        if (!(motion.charter().procedure() instanceof Procedure.Signatures signatures)) {
            throw CliException.users(
                    "NOT_A_CIRCLE",
                    motion.dao().brief() + " decides without signatures",
                    "see " + Program.called() + " proposal show " + id.brief() + " for its decision rules");
        }
        var vote = new ProposalCommand.Vote(
                List.of(choice), ProposalCommands.entry(ProposalCommands.book(session, motion), key));
        Report report = Reports.applied(session.submit(key, id, new BoundCommand(vote, seen)))
                .with("digest", seen);
        ProposalState.Put put = ProposalCommands.read(session.live().accept(Risk.DISPLAY), id);
        return put instanceof ProposalState.Voting voting
                ? report.with("signatures", signed(voting) + " of " + signatures.needed())
                : report.with("stage", ProposalReport.stage(put));
    }

    private static long signed(ProposalState.Voting voting) {
        return voting.ballots().values().stream()
                .filter(ballot -> !ballot.byAgent() && ballot.pile().equals(Count.pile(List.of(1))))
                .count();
    }
}
