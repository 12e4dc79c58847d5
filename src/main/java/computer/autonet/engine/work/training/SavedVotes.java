package computer.autonet.engine.work.training;

import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.Vote;

/**
 * Encodes a vote for a coordinator's work store: the body of the reveal command, with the evidence in place of the
 * secret salt.
 */
final class SavedVotes {
    private SavedVotes() {}

    static byte[] encode(Vote vote) {
        return KindCodec.body(new TaskCommand.OpenVote(vote, vote.evidence())).toArray();
    }

    static Vote decode(byte[] saved) {
        var opening = KindCodec.of(Kind.TASK).command("OpenVote", Bytes.of(saved));
        return ((TaskCommand.OpenVote) opening.orElseThrow()).vote();
    }
}
