/** Tests of files that survive a crash. */
@NullMarked
package computer.autonet.port.file;

import org.jspecify.annotations.NullMarked;
