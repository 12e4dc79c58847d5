/** The policies that hold a project's modes: the source of its data, its pay and its settlement. */
@NullMarked
package computer.autonet.protocol.project.policy;

import org.jspecify.annotations.NullMarked;
