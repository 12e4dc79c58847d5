/** Reading users' files within limits, and explaining why a file cannot be used. Shared by adapters, audit and the CLI. */
@NullMarked
package computer.autonet.port.file;

import org.jspecify.annotations.NullMarked;
