package computer.autonet.ml.language;

import computer.autonet.ml.language.ChoiceVocabulary.Spelling;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedText.Finish;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Finds the likeliest whole answer among choices by branch and bound (LLAMA-23). An answer is never likelier than its beginning, so
 * a beginning that is less likely than the best answer so far is not read. The search is depth first, and so needs one sequence.
 *
 * <p>With a temperature, each choice's score gets Gumbel noise, which makes the best one a sample (Maddison and others, 2014).
 */
final class ChoiceSearch {
    /**
     * The common beginning of the spellings {@code from} to {@code to}, exclusive.
     *
     * @param bound no answer that begins with it has a higher score
     */
    private record Branch(int from, int to, List<GeneratedToken> path, double logprob, double bound) {}

    /** An answer is {@code cut} if it stands for all choices that go on beyond the token limit. */
    private record Answer(int choice, List<GeneratedToken> path, double logprob, double score, boolean cut) {}

    private final ChoiceVocabulary.Tokenized choices;
    private final int limit;
    private final int maxTokensRead;
    private final int topLogprobs;
    private final double scale;

    /** By choice; empty without a temperature. */
    private final double[] noise;

    private final Deque<Branch> open = new ArrayDeque<>();
    private Branch current;
    private @Nullable Answer best;
    private int tokensRead;
    private boolean exhausted;

    /** {@code limit} is the most tokens of an answer. */
    ChoiceSearch(ChoiceVocabulary.Tokenized choices, GenerationSettings settings, int limit, int maxTokensRead) {
        this.choices = choices;
        this.limit = limit;
        this.maxTokensRead = maxTokensRead;
        this.topLogprobs = settings.topLogprobs();
        boolean samples = settings.temperature() >= TokenSampler.MIN_TEMPERATURE;
        this.scale = samples ? 1 / settings.temperature() : 1;
        this.noise = new double[samples ? choices.texts().size() : 0];
        var random = new SplittableRandom(settings.seed());
        for (int i = 0; i < noise.length; i++) {
            double uniform = ((random.nextLong() >>> 12) + 0.5) * 0x1p-52;
            noise[i] = -StrictMath.log(-StrictMath.log(uniform));
        }
        this.current = new Branch(0, choices.spellings().size(), List.of(), 0, Double.POSITIVE_INFINITY);
    }

    /** The tokens after the prompt whose logits are wanted next. All but the last begin the previous path too. */
    int[] path() {
        return current.path.stream().mapToInt(GeneratedToken::id).toArray();
    }

    /** Takes the logits after {@link #path}, and returns whether there is another path to read. */
    boolean advance(float[] logits) {
        var logprobs = new Logprobs(logits);
        int depth = current.path.size();
        int complete = current.from;
        while (complete < current.to && spelling(complete).tokens().length == depth) {
            complete++;
        }
        List<Branch> branches = branches(complete, logprobs);
        if (complete > current.from) {
            double logprob = current.logprob + ending(branches, logprobs);
            for (int at = current.from; at < complete; at++) {
                consider(new Answer(spelling(at).choice(), current.path, logprob, score(logprob, at), false));
            }
        }
        if (depth == limit) {
            branches.forEach(cut ->
                    consider(new Answer(spelling(cut.from).choice(), current.path, cut.logprob, cut.bound, true)));
        } else {
            branches.sort(Comparator.comparingDouble(Branch::bound));
            branches.forEach(open::push);
        }
        while (best != null && !open.isEmpty() && open.element().bound < best.score) {
            open.pop();
        }
        exhausted = !open.isEmpty() && tokensRead == maxTokensRead;
        if (open.isEmpty() || exhausted) {
            return false;
        }
        current = open.pop();
        tokensRead++;
        return true;
    }

    /** One for each token with which the current branch's spellings go on, starting at {@code first}. */
    private List<Branch> branches(int first, Logprobs logprobs) {
        int depth = current.path.size();
        List<GeneratedToken.Candidate> top = List.copyOf(logprobs.top(topLogprobs));
        List<Branch> branches = new ArrayList<>();
        int to = first;
        while (to < current.to) {
            int from = to;
            int token = spelling(from).tokens()[depth];
            double logprob = current.logprob + logprobs.of(token);
            double bound = Double.NEGATIVE_INFINITY;
            for (; to < current.to && spelling(to).tokens()[depth] == token; to++) {
                bound = Math.max(bound, score(logprob, to));
            }
            List<GeneratedToken> path = new ArrayList<>(current.path);
            path.add(new GeneratedToken(token, "", logprobs.of(token), top));
            branches.add(new Branch(from, to, path, logprob, bound));
        }
        return branches;
    }

    /** The log probability that the answer ends here. A token that goes on to another choice does not end it. */
    private double ending(List<Branch> branches, Logprobs logprobs) {
        Set<Integer> continuing = new HashSet<>();
        branches.forEach(
                branch -> continuing.add(branch.path.get(current.path.size()).id()));
        double[] terms = Arrays.stream(choices.endings())
                .filter(token -> !continuing.contains(token))
                .mapToDouble(logprobs::of)
                .toArray();
        if (terms.length == 0) {
            return 0;
        }
        double largest = Arrays.stream(terms).max().orElseThrow();
        // The way in which a stream sums is not specified.
        double sum = 0;
        for (double term : terms) {
            sum += StrictMath.exp(term - largest);
        }
        return Math.min(0, largest + StrictMath.log(sum));
    }

    private Spelling spelling(int at) {
        return choices.spellings().get(at);
    }

    private double score(double logprob, int at) {
        return noise.length == 0
                ? logprob
                : logprob * scale + noise[spelling(at).choice()];
    }

    private void consider(Answer answer) {
        if (best == null || answer.score > best.score || (answer.score == best.score && answer.choice < best.choice)) {
            best = answer;
        }
    }

    /** Once there is no path to read. The last token has the whole text, which a spelling need not give exactly. */
    GeneratedText result() {
        var withoutAnswer = Optional.of(new GeneratedText.Search(0, tokensRead));
        if (exhausted) {
            return new GeneratedText("", List.of(), Finish.GRAMMAR_LIMIT, withoutAnswer);
        }
        Answer answer = Objects.requireNonNull(best);
        if (answer.cut) {
            return new GeneratedText("", answer.path, Finish.LENGTH, withoutAnswer);
        }
        String text = choices.texts().get(answer.choice);
        List<GeneratedToken> tokens = new ArrayList<>(answer.path);
        if (!tokens.isEmpty()) {
            GeneratedToken last = tokens.remove(tokens.size() - 1);
            tokens.add(new GeneratedToken(last.id(), text, last.logprob(), last.top()));
        }
        var search = new GeneratedText.Search(StrictMath.exp(answer.logprob), tokensRead);
        return new GeneratedText(text, tokens, Finish.STOP, Optional.of(search));
    }
}
