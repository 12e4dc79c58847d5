package computer.autonet.ml.evaluation;

import java.util.Optional;

/** How a held-out row counts: its weight, and the group of rows with which it may be correlated. */
record RowWeight(double value, Optional<Long> group) {}
