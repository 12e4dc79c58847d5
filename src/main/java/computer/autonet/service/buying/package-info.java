/** The markets, tabs and budget of a server that buys its answers (docs/spec/buying.md). */
@NullMarked
package computer.autonet.service.buying;

import org.jspecify.annotations.NullMarked;
