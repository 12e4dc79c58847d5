/** Participants' unfinished work and snapshots, kept in files. */
@NullMarked
package computer.autonet.adapter.work;

import org.jspecify.annotations.NullMarked;
