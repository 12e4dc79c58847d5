package computer.autonet.peer.overlay;

import computer.autonet.base.Bytes;
import computer.autonet.base.HostPort;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.OverlayCodec;
import computer.autonet.protocol.overlay.Announcement;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.KnownNodes;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.v1.NodeCard;
import computer.autonet.v1.Question;
import computer.autonet.wire.WireMessage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a node's Pastry routing table and leaf set ({@link KnownNodes}): it contacts new peers that belong in them (OVER-11), and
 * drops peers that stop answering (OVER-12). {@link Lookup} routes with these tables, to find the nodes that store a blob's fragments.
 * Commands to processes do not use the overlay; Cluster Sharding routes those.
 *
 * <p>The specification is docs/spec/overlay.md. It follows Rowstron and Druschel, "Pastry", 2001, section 2.4, except that a new node
 * asks for its neighbours itself, instead of having a join message routed to them.
 */
final class PastryActor extends AbstractBehavior<PastryActor.Message> {
    private static final Logger LOG = LoggerFactory.getLogger(PastryActor.class);

    /** Greetings under way; whoever is named meanwhile is named again. */
    private static final int MOST_GREETINGS = 32;

    /** So many questions in a row without an answer, and a node counts as gone. */
    private static final int PATIENCE = 2;

    /** Who is gone is not greeted for so long, however many others still name it. */
    private static final long REST_MILLIS = 30_000;

    private static final Refusal UNKNOWN =
            new Refusal(Code.NO_SUCH_PROCESS, "its account could not be read", "retry later");

    private static final long CARD_RENEWAL_MILLIS = Card.LIFE_MILLIS / 6;

    sealed interface Message {}

    /** Addresses at which other nodes of the network may answer. */
    record Contacts(Set<HostPort> addresses) implements Message {}

    /** Somebody greeted this node. */
    record Greeted(Card by) implements Message {}

    /** Other nodes can ask this one there. */
    record ReachableAt(HostPort address) implements Message {}

    /** What this node does for others from now on. */
    record Offering(List<Announcement> offers) implements Message {}

    /** A question to this node was not answered. */
    record Suspected(Card node) implements Message {}

    private record Answered(HostPort address, Card card, long micros, List<Card> near) implements Message {}

    private record Unanswered(HostPort address, Bytes key) implements Message {}

    /** What was asked about a node that nobody has told of. */
    private record Judged(Answered node, Optional<Refusal> against) implements Message {}

    private enum Tick implements Message {
        LOOK_AROUND
    }

    /** From another node of the cluster: where does your gateway answer? */
    record Introduce(ActorRef<Introduced> replyTo) implements Message, WireMessage {}

    /** @param address HOST:PORT; empty if it has no gateway */
    record Introduced(String address) implements WireMessage {}

    private Self self;
    private final SignedRpc letters;
    private final PeerAdmission admission;
    private final InstantSource clock;
    private final Consumer<RoutingSnapshot> seen;
    private final Map<OverlayId, PeerInfo> met = new HashMap<>();
    private final Set<HostPort> greeting = new HashSet<>();

    /** When each was given up. */
    private final Map<HostPort, Long> gone = new HashMap<>();

    private Set<HostPort> contacts = Set.of();
    private List<Announcement> offers = List.of();
    private KnownNodes known;
    private Card card;

    private PastryActor(
            ActorContext<Message> context,
            Self self,
            SignedRpc letters,
            PeerAdmission admission,
            InstantSource clock,
            Consumer<RoutingSnapshot> seen) {
        super(context);
        this.self = self;
        this.letters = letters;
        this.admission = admission;
        this.clock = clock;
        this.seen = seen;
        this.card = issue(self, offers, clock);
        this.known = KnownNodes.alone(card.id());
    }

    /**
     * @param admission of those who are no contacts
     * @param every how often one of those it knows is asked whether it is there
     * @param seen called with whom the node knows, whenever that has changed
     */
    static Behavior<Message> create(
            Self self,
            SignedRpc letters,
            PeerAdmission admission,
            InstantSource clock,
            Duration every,
            Consumer<RoutingSnapshot> seen) {
        return Behaviors.withTimers((TimerScheduler<Message> timers) -> {
            timers.startTimerWithFixedDelay(Tick.LOOK_AROUND, every);
            return Behaviors.setup(context -> new PastryActor(context, self, letters, admission, clock, seen));
        });
    }

    /** What a node knows before it has met anybody. */
    static RoutingSnapshot alone(Self self, InstantSource clock) {
        Card card = issue(self, List.of(), clock);
        return new RoutingSnapshot(card, KnownNodes.alone(card.id()), Map.of());
    }

    private static Card issue(Self self, List<Announcement> offers, InstantSource clock) {
        return Card.issue(
                self.key(), self.network(), self.address(), self.zone(), self.beacon(), offers, clock.millis());
    }

    private void publish() {
        seen.accept(new RoutingSnapshot(card, known, met));
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(ReachableAt.class, this::onReachableAt)
                .onMessage(Offering.class, this::onOffering)
                .onMessage(Judged.class, this::onJudged)
                .onMessage(Contacts.class, this::onContacts)
                .onMessage(Greeted.class, this::onGreeted)
                .onMessage(Suspected.class, this::onSuspected)
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(Unanswered.class, this::onUnanswered)
                .onMessage(Introduce.class, this::onIntroduce)
                .onMessage(Tick.class, this::onTick)
                .build();
    }

    private Behavior<Message> onReachableAt(ReachableAt message) {
        self = self.at(message.address());
        card = issue(self, offers, clock);
        publish();
        met.keySet().forEach(this::greetAgain);
        return this;
    }

    /** OVER-14: others hear of it when they next greet this node. */
    private Behavior<Message> onOffering(Offering message) {
        offers = message.offers();
        card = issue(self, offers, clock);
        publish();
        return this;
    }

    private Behavior<Message> onContacts(Contacts message) {
        // They may have greeted this node before it was told of them, and were strangers then.
        message.addresses().stream()
                .filter(address -> !contacts.contains(address))
                .forEach(gone::remove);
        contacts = Set.copyOf(message.addresses());
        contacts.forEach(address -> greet(address, Bytes.EMPTY));
        return this;
    }

    private Behavior<Message> onIntroduce(Introduce message) {
        message.replyTo()
                .tell(new Introduced(
                        self.address().port() == 0 ? "" : self.address().toString()));
        return this;
    }

    /** OVER-10: to be named, or to name oneself, is not enough: a node is known when it has answered. */
    private Behavior<Message> onGreeted(Greeted message) {
        gone.remove(message.by().address());
        consider(message.by());
        return this;
    }

    private Behavior<Message> onSuspected(Suspected message) {
        greetAgain(message.node().id());
        return this;
    }

    private void consider(Card other) {
        if (known.wants(other.id())) {
            greet(other.address(), other.key());
        }
    }

    private void greet(HostPort address, Bytes key) {
        long now = clock.millis();
        gone.values().removeIf(since -> now - since > REST_MILLIS);
        if (address.port() == 0
                || address.equals(self.address())
                || gone.containsKey(address)
                || greeting.size() >= MOST_GREETINGS
                || !greeting.add(address)) {
            return;
        }
        var question = Question.newBuilder()
                .setGreet(Question.Greet.newBuilder().setCard(OverlayCodec.toProto(card)))
                .build();
        // OVER-10: one that has ended is checked again, and no longer holds.
        Set<Card> checked = met.values().stream()
                .map(PeerInfo::card)
                .filter(other -> other.key().equals(key) && now - other.issuedMillis() <= Card.LIFE_MILLIS)
                .collect(Collectors.toSet());
        long began = System.nanoTime();
        getContext().pipeToSelf(letters.ask(address, key, question), (heard, failure) -> {
            long micros = (System.nanoTime() - began) / 1_000;
            return failure == null
                    ? answered(address, checked, heard, micros).orElse(new Unanswered(address, key))
                    : new Unanswered(address, key);
        });
    }

    /** Nothing if the node shows another card than its own, or one that does not hold; what others show of it counts for nothing. */
    private Optional<Message> answered(HostPort address, Set<Card> checked, SignedRpc.Heard heard, long micros) {
        if (!heard.answer().hasNear()) {
            return Optional.empty();
        }
        Optional<Card> own = card(heard.answer().getNear().getSelf())
                .filter(shown -> checked.contains(shown)
                        || shown.key().equals(heard.sender()) && shown.holds(self.network(), clock.millis()));
        return own.map(shown -> new Answered(
                address,
                shown,
                micros,
                heard.answer().getNear().getCardsList().stream()
                        .flatMap(proto -> card(proto).stream())
                        .toList()));
    }

    static Optional<Card> card(NodeCard proto) {
        try {
            return Optional.of(OverlayCodec.fromProto(proto));
        } catch (CodecException e) {
            return Optional.empty();
        }
    }

    private Behavior<Message> onAnswered(Answered message) {
        greeting.remove(message.address());
        Card other = message.card();
        PeerInfo before = met.get(other.id());
        if (other.id().equals(card.id())) {
            return this;
        }
        if (isTold(contacts, other) || before != null && before.card().equals(other)) {
            return meet(message);
        }
        getContext()
                .pipeToSelf(
                        admission.against(other),
                        (against, failure) -> new Judged(message, failure == null ? against : Optional.of(UNKNOWN)));
        return this;
    }

    /** OVER-15: who names a beacon has to have it, also if others have told of that address. */
    static boolean isTold(Set<HostPort> contacts, Card card) {
        return card.beacon().isEmpty() && contacts.contains(card.address());
    }

    /** OVER-13: asked again for each new card, since what was locked may be free by then. */
    private Behavior<Message> onJudged(Judged message) {
        if (message.against().isEmpty()) {
            return meet(message.node());
        }
        // Whoever greets again is judged again: it is not to fill the log.
        LOG.debug(
                "{} at {} is not taken for a node: {}",
                message.node().card().identity().brief(),
                message.node().address(),
                message.against().get());
        gone.put(message.node().address(), clock.millis());
        OverlayId stranger = message.node().card().id();
        if (met.remove(stranger) != null) {
            known = known.without(stranger);
            publish();
        }
        return this;
    }

    private Behavior<Message> meet(Answered node) {
        Card other = node.card();
        known = known.with(other.id(), node.micros());
        met.put(other.id(), new PeerInfo(other, node.micros(), clock.millis(), 0));
        met.keySet().retainAll(known.all());
        publish();
        node.near().forEach(this::consider);
        return this;
    }

    /** OVER-12. */
    private Behavior<Message> onUnanswered(Unanswered message) {
        greeting.remove(message.address());
        Optional<PeerInfo> silent = met.values().stream()
                .filter(node -> node.card().address().equals(message.address()))
                .findFirst()
                .map(PeerInfo::silent);
        if (silent.isEmpty()) {
            if (!contacts.contains(message.address())) {
                gone.put(message.address(), clock.millis());
            }
            return this;
        }
        OverlayId id = silent.get().card().id();
        if (silent.get().silences() < PATIENCE) {
            met.put(id, silent.get());
            publish();
            greet(message.address(), message.key());
            return this;
        }
        met.remove(id);
        known = known.without(id);
        gone.put(message.address(), clock.millis());
        publish();
        // Who was next to it knows who comes after it.
        known.leaves().leaves().forEach(this::greetAgain);
        return this;
    }

    private void greetAgain(OverlayId node) {
        PeerInfo other = met.get(node);
        if (other != null) {
            greet(other.card().address(), other.card().key());
        }
    }

    private Behavior<Message> onTick(Tick tick) {
        if (clock.millis() - card.issuedMillis() > CARD_RENEWAL_MILLIS) {
            card = issue(self, offers, clock);
            publish();
        }
        // One at a time: most who are gone are noticed by a question that they do not answer.
        met.values().stream()
                // Who keeps this one waiting does not hold up the others.
                .filter(node -> !greeting.contains(node.card().address()))
                .min(Comparator.comparing(PeerInfo::heardMillis))
                .ifPresent(node -> greetAgain(node.card().id()));
        contacts.stream()
                .filter(address -> met.values().stream()
                        .noneMatch(node -> node.card().address().equals(address)))
                .forEach(address -> greet(address, Bytes.EMPTY));
        return this;
    }
}
