package computer.autonet.cli.governance;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.proposal.ProposalEvent;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Relates the keys that organisations know to Auto IDs. */
final class MemberIds {
    private final Session session;
    private final IdLookup ids;

    MemberIds(Session session) {
        this.session = session;
        this.ids = new IdLookup(session);
    }

    /** Registers the id's current key, unless a former key would give it a second vote. Links it if the rules can. */
    DaoCommand register(ProcessId dao, String text, OutputOptions output) {
        AutoId id = ids.exact(text);
        IdRow row = ids.active(id);
        if (row.credential().certificate().isEmpty()) {
            throw CliException.users(
                    "KEY_UNCONFIRMED", "the key of " + id + " is not certified", "have its issuer run id renew");
        }
        if (registeredKey(dao, id).isPresent()) {
            throw CliException.users(
                    "ALREADY_JOINED",
                    id + " is a member",
                    "if it is one with a former key, run dao link or dao strike first");
        }
        boolean links = RulesFeature.REVOKED_VOTERS.isEnacted(
                session.await(session.client().law()));
        warnIfUnreported(dao, id, output);
        return new DaoCommand.Register(row.holder(), links ? Optional.of(id.tree()) : Optional.empty());
    }

    /** Links the member that has, or had, this id. A key that has left still votes on open proposals. */
    DaoCommand link(ProcessId dao, String text, OutputOptions output) {
        session.require(RulesFeature.REVOKED_VOTERS);
        AutoId id = ids.exact(text);
        Identity key = registeredKey(dao, id)
                .or(() -> keyOf(
                        id, DaoCommands.founded(session, dao).linkedTrees().keySet()))
                .or(() -> keyOf(id, formerMembers(dao)))
                .orElseThrow(() -> notAMember(text));
        warnIfUnreported(dao, id, output);
        return new DaoCommand.Link(key, id.tree());
    }

    /** Links a delegate that is no member to its id, and warns if revoking the id would leave it the vote. */
    void linkAgent(ProcessId dao, SigningKey delegator, Identity agent, Optional<AutoId> named, OutputOptions output) {
        List<AutoId> held = named.map(List::of).orElseGet(() -> ids.heldBy(agent));
        if (held.isEmpty()) {
            return;
        }
        String warning = "warning: only delegate revoke ends this delegation, and id revoke does not: ";
        Optional<String> obstacle = RulesFeature.REVOKED_AGENTS
                .unlessEnacted(session.await(session.client().law()))
                .map(refusal -> refusal.detail() + "; " + refusal.remedy());
        if (obstacle.isPresent() || held.size() > 1) {
            output.progress(
                    warning + obstacle.orElse("the key has several Auto IDs; repeat the command with one of them"));
            return;
        }
        try {
            session.submit(
                    delegator, dao, new DaoCommand.Link(agent, held.get(0).tree()));
            warnIfUnreported(dao, held.get(0), output);
        } catch (RefusedException e) {
            output.progress(warning
                    + (DaoCommands.founded(session, dao).linkedTrees().containsKey(agent)
                            ? "the key is linked to an id in another tree"
                            : e.detail()));
        }
    }

    private void warnIfUnreported(ProcessId dao, AutoId id, OutputOptions output) {
        if (!ids.lineage(id).row().canReportTo(dao)) {
            output.progress("warning: too many organisations have linked " + id
                    + ", so this one will not learn of a revocation; repeat dao link after one");
        }
    }

    /** The keys that have left or were struck, the latest first. */
    private List<Identity> formerMembers(ProcessId dao) {
        List<Identity> keys = new ArrayList<>(session.entries(dao, 0).stream()
                .flatMap(entry -> entry.draft().events().stream())
                .filter(DaoEvent.Left.class::isInstance)
                .map(event -> ((DaoEvent.Left) event).member())
                .toList());
        Collections.reverse(keys);
        return keys;
    }

    DaoCommand strike(ProcessId dao, String text) {
        return new DaoCommand.Strike(registeredKey(dao, ids.exact(text)).orElseThrow(() -> notAMember(text)));
    }

    private static CliException notAMember(String id) {
        return CliException.users("NOT_A_MEMBER", "no key of " + id + " is a member", "see dao show");
    }

    private Optional<Identity> registeredKey(ProcessId dao, AutoId id) {
        var unused = DaoCommands.founded(session, dao);
        return keyOf(id, ids.wholeState(dao, DaoState.Founded.class).members().keySet());
    }

    private Optional<Identity> keyOf(AutoId id, Collection<Identity> keys) {
        Map<Identity, String> paths =
                ids.wholeState(id.tree(), AutoidState.class).keys();
        return keys.stream().filter(key -> id.path().equals(paths.get(key))).findFirst();
    }

    /** Adds the voters that have an Auto ID, and for whom they act. It reads the log, since a closed proposal keeps no ballots. */
    Report withVoters(Report report, ProcessId proposal) {
        List<ProcessId> trees = ids.trees();
        if (trees.isEmpty()) {
            return report;
        }
        List<Identity> voters = session.entries(proposal, 0).stream()
                .flatMap(entry -> entry.draft().events().stream())
                .filter(ProposalEvent.Voted.class::isInstance)
                .map(event -> ((ProposalEvent.Voted) event).member())
                .distinct()
                .toList();
        if (voters.isEmpty()) {
            return report;
        }
        long now = session.nowMillis();
        List<Report> rows = new ArrayList<>();
        // Anybody can create trees, so a limit on their number would let strangers hide voters.
        for (ProcessId tree : trees) {
            ids.byKeys(tree, voters).forEach((voter, id) -> {
                IdLineage lineage = ids.lineage(id);
                rows.add(new Report()
                        .with("voter", voter)
                        .with("tree", tree)
                        .with("holder", lineage.description())
                        .with(
                                "status",
                                lineage.row().holder().equals(voter)
                                        ? lineage.status(now).name()
                                        : "FORMER_KEY"));
            });
        }
        return rows.isEmpty()
                ? report
                : report.with("voter ids", rows)
                        .with("voter ids note", "kinds and labels are only the issuer's word; check the tree");
    }
}
