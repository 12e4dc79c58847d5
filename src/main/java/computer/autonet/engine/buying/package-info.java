/** Buys rows as a server needs them, and checks a sample (docs/spec/buying.md). */
@NullMarked
package computer.autonet.engine.buying;

import org.jspecify.annotations.NullMarked;
