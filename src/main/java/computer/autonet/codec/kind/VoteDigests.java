package computer.autonet.codec.kind;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.Tabled;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalRules;
import java.util.List;

/** The digests by which votes and approvals name their content (MSG-30). */
public final class VoteDigests {
    private VoteDigests() {}

    public static Hash of(Motion motion) {
        return Commitment.tagged("autonet/motion/1")
                .with(body(KindCodec.of(ProposalRules.KIND).commands(), new ProposalCommand.Open(motion.asProposed())))
                .hash();
    }

    public static Hash of(ConstitutionState.Amendment amendment) {
        return of(new ConstitutionCommand.ProposeAmendment(
                amendment.title(), amendment.text(), "", amendment.changes(), amendment.governor(), amendment.court()));
    }

    /** @param amendment without a fee */
    public static Hash of(ConstitutionCommand.ProposeAmendment amendment) {
        return Commitment.tagged("autonet/amendment/1")
                .with(body(KindCodec.of(Kind.CONSTITUTION).commands(), amendment))
                .hash();
    }

    /** For continuous approval. An organisation knows the title and measures of its proposals, but not their text. */
    public static Hash ofApproved(List<Tabled> proposals) {
        var digest = Commitment.tagged("autonet/approvals/1");
        for (Tabled tabled : proposals) {
            digest.with(tabled.proposal().hash())
                    .with(body(
                            KindCodec.of(Kind.DAO).commands(),
                            new DaoCommand.Propose(tabled.title(), "", "", tabled.alternatives())));
        }
        return digest.hash();
    }

    private static <C> Hash body(Vocabulary<C> commands, Command command) {
        return Hash.digest(commands.body(commands.type().cast(command)).toArray());
    }
}
