/** {@code autonet mcp}: tools for language-model agents, over the Model Context Protocol. */
@NullMarked
package computer.autonet.cli.mcp;

import org.jspecify.annotations.NullMarked;
