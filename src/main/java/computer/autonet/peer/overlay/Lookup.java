package computer.autonet.peer.overlay;

import computer.autonet.codec.OverlayCodec;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.overlay.Search;
import computer.autonet.v1.Answer;
import computer.autonet.v1.Question;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One {@link Search} under way: asks whom it names, and remembers the cards that come. */
final class Lookup {
    /** As many as a node that keeps to the rules names; each costs a check of its signature. */
    static final int MOST_NAMED = 16;

    private final BiFunction<Card, Question, CompletionStage<Answer>> ask;
    private final Predicate<Card> holds;
    private final Question question;
    private final Map<OverlayId, Card> cards = new HashMap<>();
    private final CompletableFuture<List<Card>> found = new CompletableFuture<>();
    private final Search search;

    /** @param holds whether a card that others pass on is to be believed */
    private Lookup(
            OverlayId key,
            int count,
            List<Card> known,
            BiFunction<Card, Question, CompletionStage<Answer>> ask,
            Predicate<Card> holds) {
        this.ask = ask;
        this.holds = holds;
        this.question = Question.newBuilder()
                .setFindNearest(Question.FindNearest.newBuilder().setKey(OverlayCodec.toProto(key)))
                .build();
        known.forEach(card -> cards.put(card.id(), card));
        this.search = new Search(key, count, cards.keySet());
    }

    static CompletionStage<List<Card>> run(
            OverlayId key,
            int count,
            List<Card> known,
            BiFunction<Card, Question, CompletionStage<Answer>> ask,
            Predicate<Card> holds) {
        var lookup = new Lookup(key, count, known, ask, holds);
        lookup.proceed();
        return lookup.found;
    }

    private void proceed() {
        List<Card> next;
        synchronized (this) {
            if (search.isOver()) {
                found.complete(search.found().stream().flatMap(this::card).toList());
                return;
            }
            next = search.next().stream().flatMap(this::card).toList();
        }
        for (Card card : next) {
            var unused = ask.apply(card, question)
                    .handle((answer, failure) -> {
                        synchronized (this) {
                            if (failure == null && answer.hasNear()) {
                                search.answered(card.id(), learned(answer));
                            } else {
                                search.silent(card.id());
                            }
                        }
                        proceed();
                        return answer;
                    })
                    .exceptionally(fault -> {
                        found.completeExceptionally(fault);
                        return null;
                    });
        }
    }

    private Stream<Card> card(OverlayId id) {
        return Stream.ofNullable(cards.get(id));
    }

    private List<OverlayId> learned(Answer answer) {
        return answer.getNear().getCardsList().stream()
                .limit(MOST_NAMED)
                .flatMap(proto -> PastryActor.card(proto).stream())
                .filter(card -> cards.containsKey(card.id()) || holds.test(card))
                .map(card -> {
                    cards.putIfAbsent(card.id(), card);
                    return card.id();
                })
                .toList();
    }
}
