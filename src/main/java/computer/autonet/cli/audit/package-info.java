/** Commands that inspect, export, back up and verify a network. */
@NullMarked
package computer.autonet.cli.audit;

import org.jspecify.annotations.NullMarked;
