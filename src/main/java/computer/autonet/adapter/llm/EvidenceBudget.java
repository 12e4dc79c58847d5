package computer.autonet.adapter.llm;

import computer.autonet.port.llm.Judge.Brief;
import computer.autonet.port.llm.JudgeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Shortens a brief by max-min fairness (TRIAL-09): parties get equal shares, and what one does not need goes to the others. The same
 * holds among one party's texts, so no party can displace another's share by writing more. The claim's text counts as the claimant's.
 */
final class EvidenceBudget {
    private static final String CUT = " (cut)";

    /** With fewer characters from all parties together, a judgement would be a guess. */
    private static final int MIN_BUDGET = 500;

    private EvidenceBudget() {}

    /**
     * Halves the parties' texts until {@code attempt} no longer fails with CONTEXT_EXCEEDED.
     *
     * @param attempt gets the shortened brief, and its budget
     */
    static <T> T halving(Brief brief, BiFunction<Brief, Integer, T> attempt) {
        for (int budget = characters(brief); ; budget /= 2) {
            try {
                return attempt.apply(fit(brief, budget), budget);
            } catch (JudgeException e) {
                if (e.reason() != JudgeException.Reason.CONTEXT_EXCEEDED || budget / 2 < MIN_BUDGET) {
                    throw e;
                }
            }
        }
    }

    /** Whether {@link #halving} would try again after this brief, which it may already have shortened. */
    static boolean canHalve(Brief brief) {
        int marks = CUT.length() * (1 + brief.evidence().size());
        return (characters(brief) - marks) / 2 >= MIN_BUDGET;
    }

    static int characters(Brief brief) {
        return brief.text().length()
                + brief.evidence().stream().mapToInt(String::length).sum();
    }

    /** Keeps the start of each text, and at most {@code budget} characters in all, not counting the marks of the cuts. */
    static Brief fit(Brief brief, int budget) {
        List<String> texts = new ArrayList<>(brief.evidence());
        List<Integer> authors = new ArrayList<>(brief.authors());
        texts.add(0, brief.text());
        authors.add(0, 0);
        List<List<Integer>> parties = authors.stream()
                .distinct()
                .map(author -> IntStream.range(0, texts.size())
                        .filter(i -> authors.get(i).equals(author))
                        .boxed()
                        .toList())
                .toList();
        int perParty = cap(parties.stream().mapToInt(own -> lengths(texts, own).sum()), budget);
        for (List<Integer> own : parties) {
            int perText = cap(lengths(texts, own), perParty);
            own.forEach(i -> texts.set(i, cut(texts.get(i), perText)));
        }
        return brief.withTexts(texts.get(0), texts.subList(1, texts.size()));
    }

    private static IntStream lengths(List<String> texts, List<Integer> indices) {
        return indices.stream().mapToInt(i -> texts.get(i).length());
    }

    /** The largest cap on each demand under which all of them fit the budget. */
    private static int cap(IntStream demands, int budget) {
        int[] sorted = demands.sorted().toArray();
        int left = budget;
        for (int i = 0; i < sorted.length; i++) {
            int share = left / (sorted.length - i);
            if (sorted[i] > share) {
                return share;
            }
            left -= sorted[i];
        }
        return budget;
    }

    private static String cut(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, length > 0 && Character.isLowSurrogate(text.charAt(length)) ? length - 1 : length)
                + CUT;
    }
}
