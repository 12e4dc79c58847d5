package computer.autonet.ml.model.llama.grpo;

import computer.autonet.ml.model.llama.TreeDecoder;
import computer.autonet.ml.tensor.cpu.TokenDistributions;
import computer.autonet.ml.tensor.cpu.TokenDistributions.WeightedToken;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The answers to some prompts, generated together as one token tree (GRPO-04). Equal prefixes of prompts and of answers are computed
 * once. Answers are numbered prompt by prompt.
 */
final class Rollout {
    /** Bounds the KL term's gradient for a token that the reference model finds far more probable. */
    private static final double MAX_LOG_RATIO = 10;

    /** Chooses an answer's token at a position, from a row of distributions. */
    interface Chooser {
        int choose(int answer, int position, TokenDistributions distributions, int row);
    }

    /**
     * How answers are generated.
     *
     * @param merges false to compute equal prefixes separately, as if they differed
     */
    record Limits(int answersPerPrompt, int answerTokens, IntPredicate isEnd, boolean merges) {}

    private record Draw(int answer, int row, int token, double logProbability) {}

    /** The nodes that were added for one position of the answers, and the tokens that were drawn after them. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Position(
            int[] parents, int[] tokens, int[] wanted, TokenDistributions distributions, List<Draw> draws) {}

    private final TreeDecoder.Pass pass;
    private final List<Position> positions = new ArrayList<>();
    private final List<List<Draw>> answers = new ArrayList<>();

    Rollout(TreeDecoder.Pass pass, List<int[]> prompts, Limits limits, Chooser chooser) {
        this.pass = pass;
        var nodes = new NewNodes(0, limits.merges);
        // The last node of each answer, or -1 once it has ended.
        int[] tips = new int[prompts.size() * limits.answersPerPrompt];
        for (int[] prompt : prompts) {
            int tip = -1;
            for (int token : prompt) {
                tip = nodes.child(tip, token);
            }
            for (int i = 0; i < limits.answersPerPrompt; i++) {
                tips[answers.size()] = tip;
                answers.add(new ArrayList<>());
            }
        }
        while (positions.size() < limits.answerTokens && !nodes.tokens.isEmpty()) {
            nodes = drawPosition(nodes, tips, limits, chooser);
        }
    }

    private NewNodes drawPosition(NewNodes nodes, int[] tips, Limits limits, Chooser chooser) {
        int[] wanted = Arrays.stream(tips)
                .filter(tip -> tip >= 0)
                .map(tip -> tip - nodes.first)
                .distinct()
                .sorted()
                .toArray();
        int[] parents = nodes.parents.stream().mapToInt(Integer::intValue).toArray();
        int[] tokens = nodes.tokens.stream().mapToInt(Integer::intValue).toArray();
        TokenDistributions distributions = pass.extend(parents, tokens, wanted);
        var next = new NewNodes(nodes.first + tokens.length, limits.merges);
        List<Draw> draws = new ArrayList<>();
        for (int answer = 0; answer < tips.length; answer++) {
            if (tips[answer] >= 0) {
                int row = Arrays.binarySearch(wanted, tips[answer] - nodes.first);
                int token = chooser.choose(answer, positions.size(), distributions, row);
                var draw = new Draw(answer, row, token, distributions.logProbability(row, token));
                draws.add(draw);
                answers.get(answer).add(draw);
                tips[answer] = limits.isEnd.test(token) ? -1 : next.child(tips[answer], token);
            }
        }
        positions.add(new Position(parents, tokens, wanted, distributions, draws));
        return next;
    }

    int[] tokens(int answer) {
        return answers.get(answer).stream().mapToInt(Draw::token).toArray();
    }

    double logProbability(int answer) {
        return answers.get(answer).stream().mapToDouble(Draw::logProbability).reduce(0, Double::sum);
    }

    /**
     * For each position and draw, the derivative of the KL estimate {@code r - log r - 1} by the token's negative log-probability,
     * where {@code r} is the reference's probability over the model's (Shao et al., 2024).
     */
    double[][] klSlopes(TreeDecoder.Pass reference) {
        double[][] slopes = new double[positions.size()][];
        for (int i = 0; i < slopes.length; i++) {
            Position position = positions.get(i);
            TokenDistributions expected = reference.extend(position.parents, position.tokens, position.wanted);
            slopes[i] = position.draws.stream()
                    .mapToDouble(draw -> expected.logProbability(draw.row, draw.token) - draw.logProbability)
                    .map(logRatio -> StrictMath.expm1(Math.min(logRatio, MAX_LOG_RATIO)))
                    .toArray();
        }
        return slopes;
    }

    /** The weight of a token's negative log-probability in the loss. */
    interface TokenWeight {
        /** {@code draw} counts the answers that reached this position. */
        float of(int answer, int position, int draw);
    }

    /** Adds the loss's gradient to {@code sum}. The backward pass is left out if every weight is zero. */
    void addGradient(TokenWeight weight, float[] sum) {
        boolean learns = false;
        for (int i = 0; i < positions.size(); i++) {
            int position = i;
            List<Draw> draws = positions.get(i).draws;
            List<WeightedToken> terms = IntStream.range(0, draws.size())
                    .mapToObj(index -> new WeightedToken(
                            draws.get(index).row,
                            draws.get(index).token,
                            weight.of(draws.get(index).answer, position, index)))
                    .toList();
            learns |= terms.stream().anyMatch(term -> term.weight() != 0);
            positions.get(i).distributions.setLoss(terms);
        }
        if (learns) {
            pass.addGradient(sum);
        }
    }

    /** The nodes that the next extension adds to the tree, numbered from {@code first}. */
    private static final class NewNodes {
        private record Edge(int parent, int token) {}

        private final int first;
        private final boolean merges;
        private final List<Integer> parents = new ArrayList<>();
        private final List<Integer> tokens = new ArrayList<>();
        private final Map<Edge, Integer> children = new HashMap<>();

        NewNodes(int first, boolean merges) {
            this.first = first;
            this.merges = merges;
        }

        int child(int parent, int token) {
            return merges
                    ? children.computeIfAbsent(new Edge(parent, token), edge -> add(parent, token))
                    : add(parent, token);
        }

        private int add(int parent, int token) {
            parents.add(parent);
            tokens.add(token);
            return first + tokens.size() - 1;
        }
    }
}
