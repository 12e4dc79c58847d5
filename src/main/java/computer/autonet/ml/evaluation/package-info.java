/** Metrics of supervised models on held-out data, with baselines and confidence intervals. Pay never depends on them. */
@NullMarked
package computer.autonet.ml.evaluation;

import org.jspecify.annotations.NullMarked;
