/** One running node: its parts, how it joins its cluster, what it says, and how it ends. */
@NullMarked
package computer.autonet.service.node;

import org.jspecify.annotations.NullMarked;
