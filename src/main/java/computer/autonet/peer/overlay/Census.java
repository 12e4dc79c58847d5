package computer.autonet.peer.overlay;

import computer.autonet.codec.OverlayCodec;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.v1.Answer;
import computer.autonet.v1.Question;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Finds all live nodes by asking each node that it hears of for its neighbours on the ring (OVER-17). */
final class Census {
    /** Bounds the requests of one census. */
    private static final int MAX_NODES = 4_096;

    private static final int PARALLEL_REQUESTS = 32;

    private final BiFunction<Card, Question, CompletionStage<Answer>> ask;
    private final Predicate<Card> holds;
    private final Set<OverlayId> named = new HashSet<>();
    private final Deque<Card> waiting = new ArrayDeque<>();
    private final List<Card> live = new ArrayList<>();

    private Census(BiFunction<Card, Question, CompletionStage<Answer>> ask, Predicate<Card> holds) {
        this.ask = ask;
        this.holds = holds;
    }

    /** @param holds whether a relayed card is valid */
    static CompletionStage<List<Card>> run(
            List<Card> known, BiFunction<Card, Question, CompletionStage<Answer>> ask, Predicate<Card> holds) {
        var census = new Census(ask, holds);
        known.forEach(census::enqueue);
        return census.proceed();
    }

    private synchronized void enqueue(Card node) {
        if (named.size() < MAX_NODES && named.add(node.id())) {
            waiting.add(node);
        }
    }

    private synchronized CompletionStage<List<Card>> proceed() {
        if (waiting.isEmpty()) {
            return CompletableFuture.completedFuture(List.copyOf(live));
        }
        List<CompletableFuture<Void>> asked = new ArrayList<>();
        while (!waiting.isEmpty() && asked.size() < PARALLEL_REQUESTS) {
            asked.add(visit(waiting.remove()).toCompletableFuture());
        }
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenCompose(done -> proceed());
    }

    private CompletionStage<Void> visit(Card node) {
        var question = Question.newBuilder()
                .setFindNearest(Question.FindNearest.newBuilder().setKey(OverlayCodec.toProto(node.id())))
                .build();
        return ask.apply(node, question)
                .thenAccept(answer -> answered(node, answer.getNear()))
                .exceptionally(silent -> null);
    }

    private synchronized void answered(Card node, Answer.Near near) {
        // The relayed card may name the zone that the node had before a restart.
        Optional<Card> own = PastryActor.card(near.getSelf())
                .filter(card -> card.id().equals(node.id()) && (card.equals(node) || holds.test(card)));
        own.ifPresent(live::add);
        near.getCardsList().stream()
                .limit(Lookup.MOST_NAMED)
                .flatMap(proto -> PastryActor.card(proto).stream())
                .filter(card -> !named.contains(card.id()) && holds.test(card))
                .forEach(this::enqueue);
    }
}
