/** Trains, loads and runs models from Java. Start with {@link computer.autonet.api.Autonet}. */
@NullMarked
package computer.autonet.api;

import org.jspecify.annotations.NullMarked;
