/** Cassandra driver plugins. Operators' configuration names these classes, so their names are frozen. */
@NullMarked
package computer.autonet.app.node;

import org.jspecify.annotations.NullMarked;
