/** Commands that create, run and operate nodes and workers. */
@NullMarked
package computer.autonet.cli.node;

import org.jspecify.annotations.NullMarked;
