package computer.autonet.protocol.autoid;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import java.util.List;
import java.util.OptionalLong;

/** The rules of a tree of Auto IDs. They treat certificates as opaque bytes. */
public final class AutoidRules implements Rules<AutoidState, AutoidCommand, AutoidEvent> {
    public static final Kind KIND = Kind.of(40, "autoid");

    /** Including the root. */
    public static final int MAX_DEPTH = 4;

    public static final int MAX_CERTIFICATE_BYTES = 2_048;
    static final int MAX_CERTIFICATES = 8;
    static final int MAX_KEYS = 250_000;
    static final int MAX_AUTHORIZATIONS = 64;
    static final int MAX_PAYMENTS = 1_024;
    static final int MAX_WATCHERS = 64;
    static final int MAX_SWEPT_ROWS = 2_048;

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public AutoidState initial(ProcessId id, Genesis genesis) {
        return AutoidState.NONE;
    }

    @Override
    public boolean exists(AutoidState state) {
        return !state.rows().isEmpty();
    }

    @Override
    public Decision<AutoidEvent> decide(AutoidState state, AutoidCommand command, Context context) {
        if (command instanceof AutoidCommand.Found found) {
            if (exists(state) || !context.sentBy(context.accountOf(found.owner().address()))) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "only the root's account creates a tree, once", "create another tree");
            }
            Acts<AutoidEvent> acts = Acts.in(context);
            found.recovery().map(AutoidEvent.RecoveryNamed::new).ifPresent(acts::event);
            return acts.event(new AutoidEvent.Issued(IdRow.of("", found.label(), found.holder(), true, found.key())))
                    .accept();
        }
        return state.lineage(command.path())
                .map(lineage -> new AutoidHandler(state, lineage, context).decide(command))
                .orElseGet(() -> Decision.refuse(
                        Code.NOT_A_MEMBER, "the tree has no id at that path", "list the tree with id show"));
    }

    @Override
    public AutoidState evolve(AutoidState state, AutoidEvent event) {
        return event.evolve(state);
    }

    @Override
    public OptionalLong deadlineMillis(AutoidState state) {
        return state.sweep().stream().mapToLong(IdSweep::dueMillis).findFirst();
    }

    /** Nobody needs time before a sweep's next step. */
    @Override
    public boolean keepsSchedule(AutoidState state) {
        return true;
    }

    @Override
    public Decision.Accepted<AutoidEvent> onDeadline(AutoidState state, Context context) {
        return new IdWatchHandler(state, context).sweep();
    }

    @Override
    public Decision.Accepted<AutoidEvent> onDone(AutoidState state, Command ours, List<Event> events, Context context) {
        return new IdPaymentHandler(state, context).done(ours, events);
    }

    @Override
    public Decision.Accepted<AutoidEvent> onBounce(AutoidState state, Command ours, Refusal refusal, Context context) {
        return new IdPaymentHandler(state, context).bounced(ours, refusal);
    }
}
