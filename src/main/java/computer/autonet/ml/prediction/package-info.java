/** What a prediction can say besides its value: contributions, an interval, a decision, and whether its row is unusual. */
@NullMarked
package computer.autonet.ml.prediction;

import org.jspecify.annotations.NullMarked;
