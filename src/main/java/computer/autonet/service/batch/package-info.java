/** Runs a function over a file at a market, or on this machine with the same result (docs/inference/batch.md). */
@NullMarked
package computer.autonet.service.batch;

import org.jspecify.annotations.NullMarked;
