/** The settings of a node: one name for each in file, environment and flag. */
@NullMarked
package computer.autonet.service.settings;

import org.jspecify.annotations.NullMarked;
