package computer.autonet.peer.blob;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.peer.blob.KeeperRequest.Held;
import computer.autonet.peer.blob.KeeperRequest.Hold;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.Blobs;
import computer.autonet.port.storage.PrunableBlobs;
import computer.autonet.support.DaemonThreads;
import computer.autonet.wire.KryoSerializer;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's blobs together with those of its peers (GATE-16): a put is answered when two disks have the blob, or the one
 * there is, and refused where the second one cannot be reached; a get of what is not here fetches it and keeps it.
 * {@link #replicate} restores the second copies after nodes have come or gone.
 */
public final class PeerBlobs implements Blobs, PrunableBlobs {
    private static final Logger LOG = LoggerFactory.getLogger(PeerBlobs.class);

    /** A peer has so long to say whether it has a blob. */
    private static final Duration LOOKUP = Duration.ofSeconds(10);

    /** A peer has so long to take a blob over. */
    static final Duration TAKING = Duration.ofSeconds(60);

    /** Without an answer for so long a peer counts as slow; most blobs are over in less. */
    private static final Duration SLOW = Duration.ofSeconds(2);

    /** For so long a put looks for a second disk: twice what a cluster takes to remove a dead node, after which it may be right without. */
    private static final Duration SEARCH = Duration.ofSeconds(20);

    private static final Duration PAUSE = Duration.ofMillis(500);

    /** Who is only about to join has no blobs yet; who is being removed was given up by a majority. */
    private static final Set<MemberStatus> MAY_HOLD =
            Set.of(MemberStatus.up(), MemberStatus.leaving(), MemberStatus.exiting());

    private final ActorSystem<?> system;
    private final Blobs local;
    private final Transfer transfer;
    private final UploadExchange uploads;
    private final Function<Member, String> name;
    private final Predicate<Member> isHost;
    private final Duration search;
    private final ActorRef<KeeperRequest> own;
    private volatile Set<ActorRef<KeeperRequest>> keepers = Set.of();
    private volatile boolean stopping;

    /** The membership under which the last pass found a copy of every blob. Later puts make their own. */
    private volatile Optional<Object> replicatedFor = Optional.empty();

    /**
     * Starts the keeper of this node. Once per actor system, which must be part of a cluster.
     *
     * @param name of a member, for clients: where the others reach it is for its operator alone
     * @param isHost false for a gateway, whose disk may go with it
     */
    public PeerBlobs(
            ActorSystem<?> system,
            Blobs local,
            Function<Member, String> name,
            Predicate<Member> isHost,
            UploadLedger ledger) {
        this(system, local, name, isHost, ledger, SEARCH);
    }

    PeerBlobs(
            ActorSystem<?> system,
            Blobs local,
            Function<Member, String> name,
            Predicate<Member> isHost,
            UploadLedger ledger,
            Duration search) {
        KryoSerializer.requireListed(system, KeeperRequest.class);
        this.system = system;
        this.name = name;
        this.isHost = isHost;
        this.search = search;
        this.local = local;
        this.uploads = new UploadExchange(system, ledger);
        this.transfer = new Transfer(system, local, uploads);
        this.own = system.systemActorOf(
                BlobKeeper.create(local, uploads, all -> this.keepers = Set.copyOf(all), () -> stopping),
                "blob-keeper",
                Props.empty());
    }

    /**
     * A value that changes whenever another node comes, goes, restarts or stops answering. It includes members that are
     * joining or leaving, because one of them can hold one of the two copies of a put.
     */
    public Object membership() {
        return List.of(
                staying(member -> true),
                otherMembers().map(Member::uniqueAddress).collect(Collectors.toSet()));
    }

    /** The number of other members that are up, reachable and known to have a keeper. */
    int stayingPeers() {
        return staying(member -> true).size();
    }

    /** The keepers of the other members that are up and reachable. */
    private Set<ActorRef<KeeperRequest>> staying(Predicate<Member> wanted) {
        Set<Address> members = otherMembers()
                .filter(member -> member.status().equals(MemberStatus.up()) && wanted.test(member))
                .map(Member::address)
                .collect(Collectors.toCollection(HashSet::new));
        members.removeAll(unreachable());
        return keepers.stream()
                .filter(keeper -> members.contains(keeper.path().address()))
                .collect(Collectors.toSet());
    }

    /**
     * BLOB-13: copies each blob of this disk that no other host has. It blocks, and starts over if membership changes.
     *
     * @return the number of blobs that are still only here
     * @throws ExecutionException if this node's disk fails
     */
    public long replicate() throws InterruptedException, ExecutionException {
        return replicatedFor.equals(Optional.of(membership())) ? 0 : replicateAll();
    }

    private long replicateAll() throws InterruptedException, ExecutionException {
        var requests = new BlobReplicator.Peers() {
            @Override
            public CompletionStage<Boolean> has(ActorRef<KeeperRequest> peer, BlobId id) {
                return uploads.with(peer, id).thenCompose(known -> hold(peer, id, peer, LOOKUP));
            }

            @Override
            public CompletionStage<Boolean> copyTo(ActorRef<KeeperRequest> peer, BlobId id) {
                return hold(peer, id, own, TAKING);
            }
        };
        replicatedFor = Optional.empty();
        while (true) {
            Object nodes = membership();
            Set<ActorRef<KeeperRequest>> hosts = staying(isHost);
            Optional<Long> atRisk = new BlobReplicator(
                            local, requests, id -> ordered(hosts, id), () -> !nodes.equals(membership()))
                    .run();
            if (atRisk.isPresent()) {
                if (atRisk.get() == 0 && !hosts.isEmpty()) {
                    replicatedFor = Optional.of(nodes);
                }
                return atRisk.get();
            }
        }
    }

    /**
     * BLOB-15: makes sure that staying nodes have all blobs of this one, and warns if they do not. From now on this node
     * confirms no copy, so two nodes that stop together cannot rely on each other.
     *
     * @return whether every blob has a copy on a staying node
     */
    public boolean handOver(Duration atMost) {
        stopping = true;
        if (otherMembers().findAny().isEmpty()) {
            return false;
        }
        var pass = new FutureTask<>(this::replicateAll);
        DaemonThreads.start("autonet-blob-hand-over", pass);
        try {
            long atRisk = pass.get(atMost.toMillis(), TimeUnit.MILLISECONDS);
            if (atRisk > 0) {
                LOG.warn("blobs that no staying node has: {}; keep this node's disk and start it again", atRisk);
            }
            return atRisk == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("the hand-over of blobs did not finish; keep this node's disk and start it again,"
                    + " or raise autonet.overlay.leave-time");
        } finally {
            pass.cancel(true);
        }
        return false;
    }

    @Override
    public CompletionStage<BlobId> put(InputStream content) {
        return local.put(content).thenCompose(this::permanent).thenCompose(this::secured);
    }

    @Override
    public CompletionStage<BlobId> put(Flow.Publisher<byte[]> chunks) {
        return local.put(chunks).thenCompose(this::permanent).thenCompose(this::secured);
    }

    @Override
    public CompletionStage<BlobId> put(Identity uploader, BlobId expected, Flow.Publisher<byte[]> chunks) {
        return upload(uploader, expected, chunks, false);
    }

    @Override
    public CompletionStage<BlobId> putTemporary(Identity uploader, BlobId expected, Flow.Publisher<byte[]> chunks) {
        return upload(uploader, expected, chunks, true);
    }

    private CompletionStage<BlobId> upload(
            Identity uploader, BlobId expected, Flow.Publisher<byte[]> chunks, boolean temporary) {
        return uploads.ledger()
                .uploading(expected, uploader, temporary)
                .thenCompose(recorded -> local.put(chunks))
                .thenCompose(this::secured);
    }

    /** The record comes first, as in an upload, so that no deletion can follow the check. */
    @Override
    public CompletionStage<BlobId> keep(Identity uploader, BlobId id) {
        return uploads.ledger()
                .uploading(id, uploader, false)
                .thenCompose(recorded -> hereOrFetched(id, () -> local.keep(uploader, id)))
                .thenCompose(this::secured);
    }

    private CompletionStage<BlobId> permanent(BlobId id) {
        return uploads.merge(id, UploadRecord.PERMANENT).thenApply(recorded -> id);
    }

    /** On every member. Each must answer, because it may know of an upload that the others do not. */
    @Override
    public CompletionStage<Boolean> prune(BlobId id, Map<Identity, Long> released) {
        return ifAllReachable(() -> uploads.prune(id, () -> uploads.ledger().prune(id, released), peers(id)));
    }

    @Override
    public CompletionStage<Boolean> pruneEarly(BlobId id, Map<Identity, Long> released) {
        return ifAllReachable(() -> uploads.prune(id, () -> uploads.ledger().pruneEarly(id, released), peers(id)));
    }

    @Override
    public CompletionStage<Boolean> hasExpired(long createdMillis, long settledMillis) {
        return ifAllReachable(() -> uploads.hasExpiredOn(keepers, createdMillis, settledMillis));
    }

    private CompletionStage<Boolean> ifAllReachable(Supplier<CompletionStage<Boolean>> request) {
        if (!Cluster.get(system).selfMember().status().equals(MemberStatus.up())
                || !unreachable().isEmpty()
                || !withoutKeeper().isEmpty()) {
            return CompletableFuture.failedFuture(
                    new BlobException(Reason.UNANSWERED, "nothing is pruned while a member is out of reach"));
        }
        return request.get();
    }

    /** Whether this node knows that the blob is pruned. If so, it deletes any file that is left. */
    public CompletionStage<Boolean> isPruned(BlobId id) {
        return uploads.isPruned(id);
    }

    private CompletionStage<BlobId> secured(BlobId id) {
        return onSecondDisk(id, System.nanoTime() + search.toNanos()).thenApply(done -> id);
    }

    private CompletionStage<Boolean> onSecondDisk(BlobId id, long deadlineNanos) {
        if (isAlone()) {
            return CompletableFuture.completedFuture(true);
        }
        List<ActorRef<KeeperRequest>> asked =
                peers(id).stream().filter(this::isReachable).toList();
        return settled(
                        firstOf(asked.iterator(), peer -> hold(peer, id, own, TAKING))
                                .toCompletableFuture(),
                        asked)
                .thenCompose(done -> {
                    if (done) {
                        return CompletableFuture.completedFuture(true);
                    }
                    if (System.nanoTime() - deadlineNanos > 0) {
                        return CompletableFuture.failedFuture(new BlobException(
                                Reason.ONE_COPY, "blob " + id + " is on one disk, and no other node took a copy"));
                    }
                    Executor later = CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
                    return CompletableFuture.supplyAsync(() -> onSecondDisk(id, deadlineNanos), later)
                            .thenCompose(again -> again);
                });
    }

    /**
     * Whether a peer took the blob, or nobody else is left to take it; no as soon as none that was asked can be reached, for
     * an answer that never comes would be waited for as long as the largest blob takes.
     */
    private CompletionStage<Boolean> settled(CompletableFuture<Boolean> taken, List<ActorRef<KeeperRequest>> asked) {
        if (taken.isDone()) {
            return taken;
        }
        if (isAlone()) {
            return CompletableFuture.completedFuture(true);
        }
        if (asked.stream().noneMatch(this::isReachable)) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> soon = taken.copy();
        return soon.completeOnTimeout(false, PAUSE.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(done -> done ? CompletableFuture.completedFuture(true) : settled(taken, asked));
    }

    /**
     * Whether this node is a member of a cluster that has no other. One that does not answer is a member until the cluster
     * has given it up: a node that is cut off from all others looks the same to itself as one whose peers died. So does one
     * that has not joined yet, or was given up itself, and sees nobody.
     */
    private boolean isAlone() {
        return MAY_HOLD.contains(Cluster.get(system).selfMember().status())
                && otherMembers().noneMatch(member -> MAY_HOLD.contains(member.status()));
    }

    /** A node hears of a member before it hears where that keeps its blobs. */
    private List<Address> withoutKeeper() {
        List<Address> known =
                keepers.stream().map(keeper -> keeper.path().address()).toList();
        return otherMembers()
                .filter(member -> member.status().equals(MemberStatus.up()) && !known.contains(member.address()))
                .map(Member::address)
                .toList();
    }

    private Stream<Member> otherMembers() {
        Cluster cluster = Cluster.get(system);
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .filter(member -> !member.equals(cluster.selfMember()));
    }

    private boolean isReachable(ActorRef<KeeperRequest> peer) {
        return !unreachable().contains(peer.path().address());
    }

    private Set<Address> unreachable() {
        Set<Address> unreachable = new HashSet<>();
        Cluster.get(system).state().getUnreachable().forEach(member -> unreachable.add(member.address()));
        return unreachable;
    }

    /** All other nodes, staying hosts first. */
    private List<ActorRef<KeeperRequest>> peers(BlobId id) {
        Set<ActorRef<KeeperRequest>> hosts = staying(isHost);
        List<ActorRef<KeeperRequest>> peers = ordered(keepers, id);
        peers.remove(own);
        peers.sort(Comparator.comparing(peer -> !hosts.contains(peer)));
        return peers;
    }

    /** In an order that spreads blobs over the nodes, and is the same on all of them. */
    private static List<ActorRef<KeeperRequest>> ordered(Set<ActorRef<KeeperRequest>> nodes, BlobId id) {
        List<ActorRef<KeeperRequest>> peers = new ArrayList<>(nodes);
        peers.sort(Comparator.comparing(
                peer -> Hash.digest(id.hash().toArray(), peer.path().toString().getBytes(StandardCharsets.UTF_8))));
        return peers;
    }

    private CompletionStage<Boolean> hold(
            ActorRef<KeeperRequest> peer, BlobId id, ActorRef<KeeperRequest> from, Duration patience) {
        return AskPattern.<KeeperRequest, Held>ask(
                        peer, replyTo -> new Hold(id.toString(), from, replyTo), patience, system.scheduler())
                .thenApply(Held::held);
    }

    /**
     * Whether one of the peers did it. They are asked one after the other, the next one also while the one before is slow:
     * it may be dead, which the cluster knows only later, and whoever waited for it would let a deadline pass.
     */
    private static CompletionStage<Boolean> firstOf(
            Iterator<ActorRef<KeeperRequest>> peers,
            Function<ActorRef<KeeperRequest>, CompletionStage<Boolean>> request) {
        if (!peers.hasNext()) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> answer =
                request.apply(peers.next()).exceptionally(gone -> false).toCompletableFuture();
        return answer.copy()
                .completeOnTimeout(false, SLOW.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(done -> done ? CompletableFuture.completedFuture(true) : firstOf(peers, request))
                .thenCompose(done -> done ? CompletableFuture.completedFuture(true) : answer);
    }

    @Override
    public CompletionStage<Content> get(BlobId id) {
        return hereOrFetched(id, () -> local.get(id));
    }

    @Override
    public CompletionStage<Content> getFrom(BlobId id, long firstByte) {
        return hereOrFetched(id, () -> local.getFrom(id, firstByte));
    }

    @Override
    public CompletionStage<byte[]> bytes(BlobId id, int limit) {
        return hereOrFetched(id, () -> local.bytes(id, limit));
    }

    private <T> CompletionStage<T> hereOrFetched(BlobId id, Supplier<CompletionStage<T>> read) {
        return read.get().exceptionallyCompose(failure -> {
            Throwable cause = Causes.of(failure);
            if (!(cause instanceof BlobException missing)
                    || (missing.reason() != Reason.ABSENT && missing.reason() != Reason.DAMAGED)) {
                return CompletableFuture.failedFuture(cause);
            }
            Set<Address> silent = ConcurrentHashMap.newKeySet();
            silent.addAll(unreachable());
            silent.addAll(withoutKeeper());
            List<ActorRef<KeeperRequest>> asked = peers(id);
            return firstOf(
                            asked.iterator(),
                            peer -> transfer.pull(peer, id).whenComplete((fetched, gone) -> {
                                if (gone != null) {
                                    silent.add(peer.path().address());
                                }
                            }))
                    .thenCompose(fetched -> fetched
                            ? read.get()
                            : isPruned(id)
                                    .thenCompose(pruned -> CompletableFuture.<T>failedFuture(
                                            nowhere(pruned ? expired(id) : missing, asked, silent))));
        });
    }

    private static BlobException expired(BlobId id) {
        return new BlobException(
                Reason.ABSENT,
                "blob " + id + " was deleted after the network's retention time, or as a delivered payload");
    }

    /** GATE-16: it names whom this node asked. */
    private BlobException nowhere(BlobException here, List<ActorRef<KeeperRequest>> asked, Set<Address> silent) {
        String detail = here.detail()
                + (asked.isEmpty()
                        ? ""
                        : "; asked in vain: "
                                + names(asked.stream().map(peer -> peer.path().address())));
        return silent.isEmpty()
                ? new BlobException(here.reason(), detail, here)
                : new BlobException(Reason.UNANSWERED, detail + "; no answer from " + names(silent.stream()), here);
    }

    private String names(Stream<Address> nodes) {
        return nodes.map(node -> otherMembers()
                        .filter(member -> member.address().equals(node))
                        .findFirst()
                        .map(name)
                        .orElse("a node that has left"))
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** Of this node alone. */
    @Override
    public CompletionStage<Boolean> has(BlobId id) {
        return local.has(id);
    }

    /** Of this node alone. */
    @Override
    public CompletionStage<Void> delete(BlobId id) {
        return local.delete(id);
    }

    /** Of this node alone. */
    @Override
    public CompletionStage<List<BlobId>> list(Optional<BlobId> after, int limit) {
        return local.list(after, limit);
    }
}
