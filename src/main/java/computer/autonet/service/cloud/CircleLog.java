package computer.autonet.service.cloud;

import computer.autonet.base.LruMap;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.proposal.ProposalCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a circle's log claims about its signers and proposals. No signature is checked here. */
final class CircleLog {
    /** Per table; more than an organisation can have open. The oldest is dropped. */
    private static final int MAX_PROPOSALS = 4_096;

    private final Map<Long, CircleProposal> undecided = new LruMap<>(MAX_PROPOSALS);

    /** The executed approvals of each deployment's last two versions, since it may have refused the last. */
    private final Map<Long, CircleProposal> builds = new LruMap<>(MAX_PROPOSALS);

    private CircleSigners signers = CircleSigners.NONE;
    private long nextSlot;

    long nextSlot() {
        return nextSlot;
    }

    CircleSigners signers() {
        return signers;
    }

    /** The proposals whose signatures may still be needed. */
    List<CircleProposal> outstanding() {
        return Stream.concat(builds.values().stream(), undecided.values().stream())
                .toList();
    }

    /** The changes of members or charter that the next entry executes, in order. */
    List<CircleProposal> changesIn(Draft entry) {
        return entry.events().stream()
                .flatMap(event -> executed(event).stream())
                .filter(proposal -> !proposal.changes().isEmpty())
                .toList();
    }

    private Optional<CircleProposal> executed(Event event) {
        return event instanceof DaoEvent.Executed done && done.problem().isEmpty()
                ? Optional.ofNullable(undecided.get(done.number()))
                : Optional.empty();
    }

    void take(Draft entry) {
        for (Event event : entry.events()) {
            signers = signers.after((DaoEvent) event);
            executed(event).ifPresent(this::keep);
            if (event instanceof DaoEvent.Executed done) {
                undecided.remove(done.number());
            } else if (event instanceof DaoEvent.Concluded result && result.adopted() == 0) {
                undecided.remove(result.number());
            }
        }
        for (Parcel sent : entry.outbox()) {
            if (sent.payload() instanceof Payload.Ask ask && ask.command() instanceof ProposalCommand.Open open) {
                CircleProposal.of(sent.receiver(), open.motion())
                        .ifPresent(proposal -> undecided.put(proposal.number(), proposal));
            }
        }
        nextSlot++;
    }

    private void keep(CircleProposal executed) {
        if (executed.build().isEmpty()) {
            signers = new CircleSigners(
                    signers.members(), signers.threshold(), Math.max(signers.lastChange(), executed.number()));
            return;
        }
        CircleProposal.Build build = executed.build().get();
        builds.values()
                .removeIf(earlier -> earlier.build()
                        .filter(old ->
                                old.deployment().equals(build.deployment()) && old.version() == build.version() - 2)
                        .isPresent());
        builds.put(executed.number(), executed);
    }
}
