/** Configures a node's logging: formats, files and filters. */
@NullMarked
package computer.autonet.service.log;

import org.jspecify.annotations.NullMarked;
