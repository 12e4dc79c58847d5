/** The command {@code bench}. Its benchmarks are in the test sources. */
@NullMarked
package computer.autonet.app.bench;

import org.jspecify.annotations.NullMarked;
