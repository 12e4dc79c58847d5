package computer.autonet.protocol.autoid;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells organisations when the key of a member's Auto ID ends (AUTOID-10). */
record IdWatchHandler(AutoidState state, Context context) {
    Decision<AutoidEvent> watch(Identity member) {
        Optional<Refusal> tooEarly = RulesFeature.REVOKED_VOTERS.unlessEnacted(context.law());
        if (tooEarly.isPresent()) {
            return new Decision.Refused<>(tooEarly.get());
        }
        if (!context.sentByKind(Kind.DAO)) {
            return Decision.refuse(Code.NOT_AUTHORISED, "only an organisation watches a key", "use dao link");
        }
        Optional<IdLineage> found =
                Optional.ofNullable(state.keys().get(member)).flatMap(state::lineage);
        if (found.isEmpty()) {
            return Decision.refuse(
                    Code.NOT_A_MEMBER, member.brief() + " never had an id in this tree", "list the tree with id show");
        }
        IdRow row = found.get().row();
        IdStatus status = found.get().status(context.timestampMillis());
        Acts<AutoidEvent> acts = Acts.in(context);
        if (!row.holder().equals(member) || status == IdStatus.REVOKED || status == IdStatus.SUSPENDED) {
            return acts.send(context.sender(), new DaoCommand.EndKey(member)).accept();
        }
        // A full list is no refusal: that would end the link, which anybody can still have checked later.
        if (row.watchers().size() < AutoidRules.MAX_WATCHERS
                && row.watchers().stream().noneMatch(watcher -> context.sentBy(watcher.organisation()))) {
            var added = new IdWatcher(context.sender(), context.slot());
            acts.event(new AutoidEvent.WatchersChanged(
                    row.path(),
                    Stream.concat(row.watchers().stream(), Stream.of(added)).toList()));
        }
        return acts.accept();
    }

    /**
     * Adds the reports to an accepted rotation, revocation or recovery.
     *
     * @param row before the decision
     * @param descendants whether the keys below it end too
     */
    Decision<AutoidEvent> ending(Decision<AutoidEvent> decision, IdRow row, boolean descendants) {
        if (!(decision instanceof Decision.Accepted<AutoidEvent> accepted)
                || !RulesFeature.REVOKED_VOTERS.isEnacted(context.law())) {
            return decision;
        }
        Acts<AutoidEvent> acts = Acts.in(context);
        accepted.events().forEach(acts::event);
        report(acts, row, watcher -> true);
        if (descendants && row.issuer()) {
            acts.event(new AutoidEvent.SweepChanged(state.sweep()
                    .map(running -> new IdSweep(running.next(), true, running.dueMillis()))
                    .or(() -> sweepFrom(state.rows().firstKey(), false))));
        }
        return acts.accept();
    }

    /** One step of a sweep. It stops after a bounded number of rows or reports. */
    Decision.Accepted<AutoidEvent> sweep() {
        IdSweep sweep = state.sweep().orElseThrow();
        Acts<AutoidEvent> acts = Acts.in(context);
        Optional<IdSweep> rest = sweep.again() ? sweepFrom(state.rows().firstKey(), false) : Optional.empty();
        int rows = 0;
        int reports = 0;
        for (Map.Entry<Hash, IdRow> entry : state.rows().tailMap(sweep.next()).entrySet()) {
            if (rows == AutoidRules.MAX_SWEPT_ROWS || reports >= AutoidRules.MAX_WATCHERS) {
                rest = sweepFrom(entry.getKey(), sweep.again());
                break;
            }
            rows++;
            IdRow row = entry.getValue();
            if (!row.watchers().isEmpty()) {
                IdLineage lineage = state.lineage(row.path()).orElseThrow();
                reports += report(acts, row, watcher -> lineage.endedSince(watcher.slot()));
            }
        }
        return (Decision.Accepted<AutoidEvent>)
                acts.event(new AutoidEvent.SweepChanged(rest)).accept();
    }

    /** The next step is due later than now, so that other inputs get their turn. */
    private Optional<IdSweep> sweepFrom(Hash next, boolean again) {
        return Optional.of(new IdSweep(next, again, context.timestampMillis() + 1));
    }

    /** Tells the chosen watchers and forgets them. Returns their number. */
    private static int report(Acts<AutoidEvent> acts, IdRow row, Predicate<IdWatcher> chosen) {
        List<IdWatcher> told = row.watchers().stream().filter(chosen).toList();
        if (!told.isEmpty()) {
            told.forEach(watcher -> acts.send(watcher.organisation(), new DaoCommand.EndKey(row.holder())));
            acts.event(new AutoidEvent.WatchersChanged(
                    row.path(), row.watchers().stream().filter(chosen.negate()).toList()));
        }
        return told.size();
    }
}
