package computer.autonet.peer.overlay;

import computer.autonet.base.Bytes;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.codec.OverlayCodec;
import computer.autonet.port.storage.Neighbourhood;
import computer.autonet.protocol.overlay.Announcement;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.overlay.Route;
import computer.autonet.protocol.overlay.Search;
import computer.autonet.v1.Answer;
import computer.autonet.v1.AskRequest;
import computer.autonet.v1.AskResponse;
import computer.autonet.v1.OverlayService;
import computer.autonet.v1.Question;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.jspecify.annotations.Nullable;

/** This node's place among all nodes of its network: finds who is near a key, asks others, and answers them. */
public final class Overlay implements OverlayService, Neighbourhood {
    /** As many as a node has leaves: the nearest to a key are all among those of the one that is nearest. */
    private static final int NEAR = 16;

    /** More than any route has. */
    private static final int MOST_HOPS = 40;

    /** How long the result of a census is reused. */
    private static final long CENSUS_MILLIS = 30_000;

    private final Self self;
    private final SignedRpc letters;
    private final PeerAdmission admission;
    private final InstantSource clock;
    private final ActorRef<PastryActor.Message> actor;
    private final AtomicReference<RoutingSnapshot> surroundings;
    private final UnresponsivePeers silences = new UnresponsivePeers();

    private volatile Set<HostPort> contacts = Set.of();

    private @Nullable CompletableFuture<List<Card>> census;
    private volatile long censusMillis;

    private volatile OverlayHandler service = (asker, question) ->
            CompletableFuture.failedFuture(NodeException.refusal("NO_SERVICE", "this node is not a storage provider"));

    private Overlay(
            Self self,
            SignedRpc letters,
            PeerAdmission admission,
            InstantSource clock,
            ActorRef<PastryActor.Message> actor,
            AtomicReference<RoutingSnapshot> surroundings) {
        this.self = self;
        this.letters = letters;
        this.admission = admission;
        this.clock = clock;
        this.actor = actor;
        this.surroundings = surroundings;
    }

    /**
     * Starts this node's actor. It knows nobody until it is told {@link #contacts}.
     *
     * @param name of the actor, which no other has
     * @param admission of nodes that are no contacts
     * @param every how often one of those it knows is asked whether it is there
     */
    public static Overlay start(
            ActorSystem<?> system,
            String name,
            Self self,
            Wire wire,
            PeerAdmission admission,
            InstantSource clock,
            Duration every) {
        var letters = new SignedRpc(self.key(), self.network(), wire, clock);
        var surroundings = new AtomicReference<>(PastryActor.alone(self, clock));
        ActorRef<PastryActor.Message> actor = system.systemActorOf(
                PastryActor.create(self, letters, admission, clock, every, surroundings::set), name, Props.empty());
        return new Overlay(self, letters, admission, clock, actor, surroundings);
    }

    /** Makes the other nodes of the cluster its contacts. */
    public void meetCluster(ActorSystem<?> system) {
        system.systemActorOf(Bootstrap.create(actor, this::contacts), "overlay-introductions", Props.empty());
    }

    /** Where other nodes may answer; those that do, and whom they name, become known. */
    public void contacts(Set<HostPort> addresses) {
        contacts = Set.copyOf(addresses);
        actor.tell(new PastryActor.Contacts(contacts));
    }

    /** From now on other nodes can ask this one there. */
    public void reachableAt(HostPort address) {
        actor.tell(new PastryActor.ReachableAt(address));
    }

    /** OVER-14: says with its card what it does for others. */
    public void offer(List<Announcement> offers) {
        actor.tell(new PastryActor.Offering(offers));
    }

    /** Has answered what is not about the overlay itself. */
    public void serve(OverlayHandler answers) {
        service = answers;
    }

    /** Whom it knows now. */
    public RoutingSnapshot surroundings() {
        return Objects.requireNonNull(surroundings.get());
    }

    /** How often a node did not answer this one in the last hour. */
    public int silences(Card node) {
        return silences.of(node.id(), clock.millis());
    }

    public Card card() {
        return surroundings().self();
    }

    @Override
    public Neighbour self() {
        return neighbour(card());
    }

    private Neighbour neighbour(Card card) {
        return new Neighbour(
                card.id(),
                card.identity(),
                card.address(),
                card.zone(),
                surroundings().acquaintance(card.id(), clock.millis()),
                card.offers());
    }

    @Override
    public List<Neighbour> neighbours() {
        RoutingSnapshot now = surroundings();
        return now.nearest(card().id(), Integer.MAX_VALUE).stream()
                .filter(card -> !card.id().equals(card().id()))
                .map(this::neighbour)
                .toList();
    }

    @Override
    public Set<HostPort> members() {
        return contacts;
    }

    @Override
    public CompletionStage<List<Neighbour>> way(OverlayId key) {
        return route(key).thenApply(way -> way.stream().map(this::neighbour).toList());
    }

    /** Whether a card that somebody else shows is its node's own, and not too old. */
    private boolean holds(Card card) {
        return card.holds(self.network(), clock.millis());
    }

    /** The live nodes nearest to a key, this one included, the nearest first (OVER-08). */
    public CompletionStage<List<Card>> nearest(OverlayId key, int count) {
        RoutingSnapshot now = surroundings();
        return now.knowsAll()
                ? CompletableFuture.completedFuture(now.nearest(key, count))
                : Lookup.run(key, count, now.nearest(key, Math.max(count, Search.PATHS)), this::askNamed, this::holds);
    }

    /** All live nodes, this one included, each with its newest known card (OVER-17). */
    public CompletionStage<List<Card>> census() {
        RoutingSnapshot now = surroundings();
        if (now.knowsAll()) {
            return CompletableFuture.completedFuture(now.all());
        }
        return recentCensus(now).thenApply(counted -> {
            Map<OverlayId, Card> all = new HashMap<>();
            Stream.concat(surroundings().all().stream(), counted.stream())
                    .forEach(node -> all.merge(
                            node.id(), node, (one, other) -> other.issuedMillis() > one.issuedMillis() ? other : one));
            return List.copyOf(all.values());
        });
    }

    private synchronized CompletionStage<List<Card>> recentCensus(RoutingSnapshot now) {
        CompletableFuture<List<Card>> last = census;
        if (last != null && (!last.isDone() || clock.millis() - censusMillis < CENSUS_MILLIS)) {
            return last;
        }
        CompletableFuture<List<Card>> next = Census.run(now.all(), this::askNamed, this::holds)
                .whenComplete((all, failure) -> censusMillis = clock.millis())
                .toCompletableFuture();
        census = next;
        return next;
    }

    /** The way that a message for a key takes from this node on, which comes first (OVER-05). */
    public CompletionStage<List<Card>> route(OverlayId key) {
        return route(key, List.of(card()), hops(near(key).getNear()));
    }

    private CompletionStage<List<Card>> route(OverlayId key, List<Card> way, List<Card> next) {
        Card last = way.get(way.size() - 1);
        Optional<Card> best = next.stream()
                .filter(card -> card.id().isNearer(key, last.id()) && holds(card))
                .findFirst();
        if (best.isEmpty() || way.size() > MOST_HOPS) {
            return CompletableFuture.completedFuture(way);
        }
        var question = Question.newBuilder()
                .setFindNearest(Question.FindNearest.newBuilder().setKey(OverlayCodec.toProto(key)))
                .build();
        return askNamed(best.get(), question)
                .handle((answer, silence) -> {
                    if (silence != null) {
                        // Whoever named it does not know yet that it is gone, and has named others.
                        return route(key, way, next.subList(next.indexOf(best.get()) + 1, next.size()));
                    }
                    var further = new ArrayList<>(way);
                    further.add(best.get());
                    return route(key, List.copyOf(further), hops(answer.getNear()));
                })
                .thenCompose(rest -> rest);
    }

    /** Where a message goes next, and where it could go instead. */
    private static List<Card> hops(Answer.Near near) {
        return Stream.concat(near.hasNext() ? Stream.of(near.getNext()) : Stream.empty(), near.getCardsList().stream())
                .flatMap(proto -> PastryActor.card(proto).stream())
                .toList();
    }

    /**
     * OVER-16: asks a node that others have named, if this one would take it for a node. So whoever names made-up ones near a key has to
     * have locked a stake for each.
     */
    private CompletionStage<Answer> askNamed(Card node, Question question) {
        boolean known = surroundings()
                .card(node.id())
                .filter(met -> met.key().equals(node.key()))
                .isPresent();
        return known || PastryActor.isTold(contacts, node)
                ? ask(node, question)
                : admission
                        .against(node)
                        .thenCompose(against -> against.isEmpty()
                                ? ask(node, question)
                                : CompletableFuture.failedFuture(NodeException.refusal(
                                        against.get().code().name(),
                                        against.get().detail())));
    }

    /** What a node answers, be it this one; a failed stage holds a {@link NodeException}. */
    public CompletionStage<Answer> ask(Card node, Question question) {
        return node.key().equals(self.key().owner())
                ? answerSelf(question)
                : letters.ask(node.address(), node.key(), question)
                        .whenComplete((heard, failure) -> suspect(node, failure))
                        .thenApply(SignedRpc.Heard::answer);
    }

    /** A no comes in the same way as from others. */
    private CompletionStage<Answer> answerSelf(Question question) {
        try {
            return answer(self.key().owner(), question);
        } catch (NodeException no) {
            return CompletableFuture.failedFuture(no);
        }
    }

    private void suspect(Card node, @Nullable Throwable failure) {
        if (failure instanceof NodeException no && no.isSilence()) {
            silences.add(node.id(), clock.millis());
            actor.tell(new PastryActor.Suspected(node));
        }
    }

    @Override
    public CompletionStage<AskResponse> ask(AskRequest request) {
        return letters.answer(request, this::answer);
    }

    private CompletionStage<Answer> answer(Bytes asker, Question question) {
        return switch (question.getVariantCase()) {
            case GREET -> CompletableFuture.completedFuture(greeted(asker, question.getGreet()));
            case FIND_NEAREST ->
                CompletableFuture.completedFuture(
                        near(OverlayCodec.place(question.getFindNearest().getKey())));
            case VARIANT_NOT_SET ->
                CompletableFuture.failedFuture(
                        NodeException.refusal("MALFORMED", "the request type is unknown to this node"));
            default -> service.answer(Identity.ofOwner(asker.toArray()), question);
        };
    }

    private Answer greeted(Bytes asker, Question.Greet greeting) {
        Card other = OverlayCodec.fromProto(greeting.getCard());
        if (!other.key().equals(asker)) {
            throw NodeException.refusal("MALFORMED", "the node record belongs to another node");
        }
        actor.tell(new PastryActor.Greeted(other));
        return near(surroundings().forNewcomer(other.id()), Optional.empty());
    }

    private Answer near(OverlayId key) {
        RoutingSnapshot now = surroundings();
        return near(now.nearest(key, NEAR), Route.next(now.known(), key).flatMap(now::card));
    }

    private Answer near(List<Card> cards, Optional<Card> next) {
        var near = Answer.Near.newBuilder().setSelf(OverlayCodec.toProto(card()));
        cards.forEach(card -> near.addCards(OverlayCodec.toProto(card)));
        next.ifPresent(card -> near.setNext(OverlayCodec.toProto(card)));
        return Answer.newBuilder().setNear(near).build();
    }
}
