/** Commands for users' WebAssembly and Lua programs. */
@NullMarked
package computer.autonet.cli.program;

import org.jspecify.annotations.NullMarked;
