/** A discrete-event simulation of the real rules and engines, for benchmarks and tests. One thread runs each simulation. */
@NullMarked
package computer.autonet.app.bench.sim;

import org.jspecify.annotations.NullMarked;
