/** The program's entry point, demos and benchmarks. No other layer imports it. */
@NullMarked
package computer.autonet.app;

import org.jspecify.annotations.NullMarked;
