/** Runs everything that signs against a gateway that tells one lie at a time. Start with {@code OneLieTest}. */
@NullMarked
package computer.autonet.lies;

import org.jspecify.annotations.NullMarked;
