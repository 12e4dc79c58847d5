/** Interfaces between process hosts and the journal: snapshots, fencing and change detection. */
@NullMarked
package computer.autonet.port.journal;

import org.jspecify.annotations.NullMarked;
