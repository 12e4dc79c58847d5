package computer.autonet.protocol.dao;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.AutoidRules;
import computer.autonet.protocol.charter.Voter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.proposal.ProposalCommand;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Links registered members and voting agents to their Auto IDs, and ends their votes with their keys (DAO-13). */
record IdLinkHandler(DaoTransition transition, Context context) {
    private DaoState.Founded state() {
        return transition.state();
    }

    private boolean isLinked(Identity member, ProcessId tree) {
        return tree.equals(state().linkedTrees().get(member));
    }

    Decision<DaoEvent> link(Identity member, ProcessId tree) {
        Optional<Refusal> refusal = RulesFeature.REVOKED_VOTERS
                .unlessEnacted(context.law())
                .or(() -> isLinked(member, tree) ? Optional.empty() : againstNewLink(member, tree));
        if (refusal.isPresent()) {
            return new Decision.Refused<>(refusal.get());
        }
        if (!state().linkedTrees().containsKey(member) && state().linkedTrees().size() >= DaoRules.MAX_LINKS) {
            Optional<Identity> former = state().linkedTrees().keySet().stream()
                    .filter(key -> !state().members().containsKey(key))
                    .findFirst();
            if (former.isEmpty()) {
                return Decision.refuse(
                        Code.FULL, DaoRules.MAX_LINKS + " members have an Auto ID", "register the key's address");
            }
            transition.record(new DaoEvent.Linked(former.get(), Optional.empty()));
        }
        if (!isLinked(member, tree)) {
            transition.record(new DaoEvent.Linked(member, Optional.of(tree)));
        }
        transition.acts().send(tree, new AutoidCommand.Watch(member));
        return transition.accepted();
    }

    /**
     * A member cannot replace its link, or a thief would move it to a tree of its own. A registrar can link a key that is no
     * member, or a thief would leave first and keep voting on the open proposals.
     */
    private Optional<Refusal> againstNewLink(Identity member, ProcessId tree) {
        List<Identity> registrars = state().charter().electorate().registrars();
        boolean ownAgent = isSignersUnlinkedAgent(member);
        if (registrars.isEmpty() && !ownAgent) {
            return DaoRules.refuse(
                    "only registered people are linked to Auto IDs", "see how members enter with dao show");
        }
        if (tree.kind() != AutoidRules.KIND) {
            return DaoRules.refuse(tree.brief() + " is not a tree of Auto IDs", "name a tree from id list");
        }
        if (registrars.contains(context.signer())) {
            return Optional.empty();
        }
        if (ownAgent) {
            // Any member can name agents, so their links must not displace others.
            return state().linkedTrees().size() < DaoRules.MAX_LINKS
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            Code.FULL,
                            DaoRules.MAX_LINKS + " keys are linked",
                            "end the delegation with delegate revoke"));
        }
        if (!state().members().containsKey(member)) {
            return Optional.of(
                    new Refusal(Code.NOT_A_MEMBER, member.brief() + " is not a member", "have a registrar link it"));
        }
        return context.signedBy(member) && !state().linkedTrees().containsKey(member)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.NOT_AUTHORISED,
                        context.signer().brief() + " may not link " + member.brief() + " to this Auto ID",
                        "sign as a registrar, or as the member if it has no link yet"));
    }

    private boolean isSignersUnlinkedAgent(Identity key) {
        if (!RulesFeature.REVOKED_AGENTS.isEnacted(context.law())
                || state().members().containsKey(key)
                || state().linkedTrees().containsKey(key)) {
            return false;
        }
        @Nullable Voter signer = state().members().get(context.signer());
        return signer != null
                && signer.delegations().values().stream()
                        .anyMatch(delegation -> delegation.to().equals(key));
    }

    Decision<DaoEvent> endKey(Identity member) {
        @Nullable ProcessId tree = state().linkedTrees().get(member);
        if (tree == null || !context.sentBy(tree)) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED, member.brief() + " is not linked to the sender", "link it with dao link");
        }
        transition.record(new DaoEvent.Linked(member, Optional.empty()));
        @Nullable Voter voter = state().members().get(member);
        // Without registrars, an agent that has become a member owes that to its stake or the charter, not to its id.
        boolean stays = RulesFeature.REVOKED_AGENTS.isEnacted(context.law())
                && state().charter().electorate().registrars().isEmpty();
        if (voter != null && !stays) {
            transition.release(member, voter);
            transition.record(new DaoEvent.Left(member));
        }
        transition.record(new DaoEvent.DelegateRemoved(member));
        for (long number : state().authors().values()) {
            transition
                    .acts()
                    .send(Tables.at(state().proposals(), number).proposal(), new ProposalCommand.Exclude(member));
        }
        return transition.accepted();
    }

    /** The tree does not know the key. The member stays, or a registrar could cancel any ballot with a false link. */
    void bounced(Identity member) {
        if (isLinked(member, context.sender())) {
            transition.record(new DaoEvent.Linked(member, Optional.empty()));
        }
    }
}
