/** Commands for organisations, proposals, courts and protocol parameters. */
@NullMarked
package computer.autonet.cli.governance;

import org.jspecify.annotations.NullMarked;
