/** Logback converters and filters. Operators' configuration names these classes, so their names are frozen. */
@NullMarked
package computer.autonet.app.log;

import org.jspecify.annotations.NullMarked;
