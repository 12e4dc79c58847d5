package computer.autonet.toy.postbox;

import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Rules;

/** The state is all letters, one after the other. */
final class PostboxRules implements Rules<Bytes, Post, Posted> {
    @Override
    public Kind kind() {
        return PostboxKind.POSTBOX;
    }

    @Override
    public Bytes initial(ProcessId id, Genesis genesis) {
        return Bytes.EMPTY;
    }

    @Override
    public Decision<Posted> decide(Bytes letters, Post post, Context context) {
        ProcessId own = context.owned(kind(), context.genesis().networkId());
        if (!context.self().equals(own)) {
            return Decision.refuse(
                    Code.NO_SUCH_PROCESS, context.self() + " is no postbox of this network", "send it to " + own);
        }
        return Acts.<Posted>in(context).event(new Posted(post.item().data())).accept();
    }

    @Override
    public Bytes evolve(Bytes letters, Posted posted) {
        return Bytes.join(letters, posted.letter());
    }
}
