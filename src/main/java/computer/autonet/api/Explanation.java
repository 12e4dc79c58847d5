package computer.autonet.api;

import java.util.Map;
import java.util.Optional;

/**
 * One score of a tree model, as the sum of a base and each column's Shapley value. The score is a regression's value, the natural
 * logarithm of a count or amount, the log odds of a tag or of the second of two classes, or the logit of one of more classes.
 *
 * @param label the class or tag; empty for a regression
 * @param base the score if no column is known, which is the same for every row
 * @param contributions by the model's names of the columns
 */
public record Explanation(Optional<String> label, double base, Map<String, Double> contributions) {}
