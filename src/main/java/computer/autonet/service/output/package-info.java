/** Writes result rows as CSV, JSON Lines, Parquet or a NumPy array (docs/inference/batch.md). */
@NullMarked
package computer.autonet.service.output;

import org.jspecify.annotations.NullMarked;
