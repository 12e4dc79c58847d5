/** Commands for accounts, keys and mandates. */
@NullMarked
package computer.autonet.cli.account;

import org.jspecify.annotations.NullMarked;
