package computer.autonet.service.cloud;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.codec.EntryCodec;
import computer.autonet.port.workload.WorkloadException;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.deployment.ActiveVersion;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.proposal.ProposalCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Verifies a circle's approvals from its members' hybrid signatures (CLOUD-15 to CLOUD-17). Logs only carry the proposals and the
 * signatures, so neither a gateway nor the validators can forge an approval.
 */
public final class PinnedCircle {
    private static final int PAGE_ENTRIES = 256;
    private static final int PAGE_BYTES = 1 << 20;

    private final NetworkClient network;
    private final ProcessId circle;
    private final Path file;
    private final Consumer<String> events;
    private final CircleLog log = new CircleLog();
    private volatile CircleMemory memory;

    /** @param folder keeps the verified signers and the newest versions */
    public PinnedCircle(NetworkClient network, ProcessId circle, Hash pin, Path folder, Consumer<String> events)
            throws IOException {
        this.network = network.live().accept(Risk.OMISSION);
        this.circle = circle;
        this.file = folder.resolve("circle-" + circle.hash().toHex() + ".json");
        this.events = line -> events.accept(circle.brief() + ": " + line);
        this.memory = CircleMemory.read(file, circle, pin);
    }

    /** Follows the circle's new entries. After a failure, the next call repeats the entry. */
    public synchronized void catchUp() throws IOException {
        for (List<Draft> page = page(circle, log.nextSlot()); !page.isEmpty(); page = page(circle, log.nextSlot())) {
            for (Draft entry : page) {
                if (memory.isAnchored()) {
                    followSigners(entry);
                }
                log.take(entry);
                if (!memory.isAnchored() && log.signers().pin(circle).equals(memory.pin())) {
                    trust(log.signers(), Set.of());
                }
            }
        }
        if (!memory.isAnchored()) {
            throw new WorkloadException(
                    "PIN_MISMATCH",
                    "the gateway's log of " + circle.brief() + " never has the pinned signers",
                    "ask a member for the output of cloud pin, or use another gateway");
        }
    }

    private void followSigners(Draft entry) throws IOException {
        for (CircleProposal change : log.changesIn(entry)) {
            if (isApproved(change)) {
                Set<Hash> carried = approvedSoFar();
                carried.remove(change.digest());
                trust(memory.signers().after(change), carried);
            } else if (change.number() > memory.signers().lastChange()) {
                events.accept(
                        "warning: proposal " + change.number()
                                + " is ignored: it changes the signers without enough hybrid signatures, or after an unverified change; ask a member for a new pin");
            }
        }
        // After a restart the log is read again, and a member that left earlier may have returned since.
        if (log.signers().lastChange() >= memory.signers().lastChange()
                && entry.input() instanceof Input.Signed signed
                && signed.command() instanceof DaoCommand.Leave
                && fromMember(signed, circle).filter(Message::signatureValid).isPresent()) {
            trust(memory.signers().without(signed.sender()), approvedSoFar());
        }
    }

    private Set<Hash> approvedSoFar() {
        return log.outstanding().stream()
                .filter(proposal -> !hasExpired(proposal) && isApproved(proposal))
                .map(CircleProposal::digest)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private void trust(CircleSigners signers, Set<Hash> carried) throws IOException {
        save(memory.with(signers, carried));
        events.accept(signers.threshold() + " of " + signers.members().size() + " members must sign; pin "
                + signers.pin(circle));
    }

    private void save(CircleMemory next) throws IOException {
        next.write(file);
        memory = next;
    }

    private boolean isApproved(CircleProposal proposal) {
        // A lower number is a replay, and an unknown basis shows that an earlier change was hidden.
        boolean inSequence = proposal.changes().isEmpty()
                || (proposal.number() > memory.signers().lastChange()
                        && memory.bases().contains(proposal.basis()));
        return memory.carried().contains(proposal.digest()) || (inSequence && hasQuorum(proposal));
    }

    private boolean hasQuorum(CircleProposal proposal) {
        int threshold = memory.signers().threshold();
        if (threshold < 1 || !proposal.circle().equals(circle)) {
            return false;
        }
        // A proposal that failed under a higher threshold must not pass under a later one.
        int needed = Math.max(threshold, proposal.threshold());
        Set<Identity> signers = new HashSet<>();
        for (long slot = 0; signers.size() < needed; ) {
            List<Draft> page = page(proposal.id(), slot);
            if (page.isEmpty()) {
                return false;
            }
            page.forEach(entry -> approver(entry, proposal).ifPresent(signers::add));
            slot += page.size();
        }
        return true;
    }

    private Optional<Identity> approver(Draft entry, CircleProposal proposal) {
        return entry.input() instanceof Input.Signed signed
                        && signed.command() instanceof ProposalCommand.Vote vote
                        && vote.ranking().equals(List.of(1))
                ? fromMember(signed, proposal.id())
                        .filter(message -> message.item().scheme() == SignatureScheme.HYBRID
                                && message.isBoundTo(proposal.digest())
                                && message.signatureValid())
                        .map(Message::sender)
                : Optional.empty();
    }

    private Optional<Message> fromMember(Input.Signed signed, ProcessId target) {
        return Message.read(signed.raw().toArray()) instanceof Message message
                        && message.target().equals(target)
                        && memory.signers().members().contains(message.sender())
                ? Optional.of(message)
                : Optional.empty();
    }

    private List<Draft> page(ProcessId process, long fromSlot) {
        return CloudClient.await(network, network.stored(process, fromSlot, PAGE_ENTRIES, PAGE_BYTES)).stream()
                .map(entry -> EntryCodec.read(process, entry).draft())
                .toList();
    }

    /** Finds the signed approval of a deployment's active version, and records it if it is the newest so far. */
    synchronized Optional<CircleProposal> observe(ProcessId deployment, DeploymentState state) throws IOException {
        catchUp();
        ActiveVersion active = state.active().orElseThrow();
        var build =
                Optional.of(new CircleProposal.Build(deployment, state.version(), active.terms(), active.endMillis()));
        Optional<CircleProposal> approval = log.outstanding().stream()
                .filter(proposal -> proposal.build().equals(build) && isApproved(proposal))
                .findFirst();
        if (approval.isPresent() && state.version() > newestVersion(deployment)) {
            save(memory.with(
                    deployment,
                    new CircleMemory.Version(state.version(), approval.get().digest())));
        }
        return approval;
    }

    /** 0 if no signed version has been seen. */
    long newestVersion(ProcessId deployment) {
        CircleMemory.Version newest = memory.newest().get(deployment);
        return newest == null ? 0 : newest.number();
    }

    /**
     * Returns the permit to run a deployment's active version.
     *
     * @throws WorkloadException if that version is unsigned, expired or superseded
     */
    StartPermit permit(ProcessId deployment, DeploymentState state) throws IOException {
        long version = state.version();
        CircleProposal approval = observe(deployment, state)
                .orElseThrow(() -> declined(version, "lacks the hybrid signatures of enough pinned members"));
        var approved = new CircleMemory.Version(version, approval.digest());
        StartPermit permit = () -> {
            if (!approved.equals(memory.newest().get(deployment))) {
                throw declined(version, "is not the newest signed build that this provider has seen");
            }
            if (hasExpired(approval)) {
                throw declined(version, "has expired by this provider's clock");
            }
        };
        permit.check();
        return permit;
    }

    private boolean hasExpired(CircleProposal proposal) {
        return proposal.build()
                .filter(build -> network.timer().millis() >= build.endMillis())
                .isPresent();
    }

    private static WorkloadException declined(long version, String reason) {
        return new WorkloadException(
                "DECLINED",
                "version " + version + " " + reason,
                "have the circle approve a new one with cloud propose --update");
    }
}
