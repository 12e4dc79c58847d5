package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState.Member;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Input;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validators that have left or are away. Only their own signatures count, so a gateway cannot invent a departure (WORK-01). */
final class DepartedValidators {
    private final Genesis genesis;
    private final Set<Identity> departed = new HashSet<>();

    DepartedValidators(Genesis genesis) {
        this.genesis = genesis;
    }

    /** Takes the next entry of the committee's log. */
    void take(SealedEntry entry) {
        if (entry.draft().input() instanceof Input.Signed signed) {
            boolean departs = signed.command() instanceof CommitteeCommand.Leave
                    || signed.command().equals(new CommitteeCommand.Attend(false));
            if (departs && isAuthentic(signed)) {
                departed.add(signed.sender());
            } else if (signed.command().equals(new CommitteeCommand.Attend(true))) {
                departed.remove(signed.sender());
            }
        }
    }

    private boolean isAuthentic(Input.Signed signed) {
        Hash network = genesis.networkId();
        return MessageCodec.parse(signed.raw()) instanceof MessageCodec.Accepted message
                && message.isFor(network)
                && message.target(network).equals(ProcessId.committee(network))
                && message.item().signatureValid();
    }

    /** Whether the rest of a certified validator set is too small to make a checkpoint, or to vouch for one (CERT-15). */
    boolean leaveTooFewOf(Map<Identity, Member> certified) {
        List<Member> all = certified.values().stream().filter(Member::present).toList();
        List<Member> rest = certified.entrySet().stream()
                .filter(row -> row.getValue().present() && !departed.contains(row.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        return rest.size() < all.size()
                && (rest.size() < genesis.law().get(Parameter.BEACON_MEMBERS)
                        || stake(all).covers(stake(rest).share(3, 1)));
    }

    private static Amount stake(List<Member> members) {
        return members.stream().map(Member::stake).reduce(Amount.ZERO, Amount::plus);
    }
}
