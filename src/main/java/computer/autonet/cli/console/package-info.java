/** {@code autonet console}, and the actions that its pages can have signed. */
@NullMarked
package computer.autonet.cli.console;

import org.jspecify.annotations.NullMarked;
