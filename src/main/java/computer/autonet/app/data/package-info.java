/** Commands that work on local data and model folders, without a node. */
@NullMarked
package computer.autonet.app.data;

import org.jspecify.annotations.NullMarked;
