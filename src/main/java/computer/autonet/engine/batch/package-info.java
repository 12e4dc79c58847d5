/** Buys a function's results for many rows from many providers at once, and checks a sample (docs/spec/batch.md). */
@NullMarked
package computer.autonet.engine.batch;

import org.jspecify.annotations.NullMarked;
