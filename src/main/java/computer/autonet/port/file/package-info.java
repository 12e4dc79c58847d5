/** Reading users' files within limits, writing files that survive a crash, and explaining why a file cannot be used. */
@NullMarked
package computer.autonet.port.file;

import org.jspecify.annotations.NullMarked;
