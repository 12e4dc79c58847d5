/** Renews the stakes of running participants before their locks expire (docs/spec/stake.md). */
@NullMarked
package computer.autonet.engine.stake;

import org.jspecify.annotations.NullMarked;
