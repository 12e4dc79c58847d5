/** Interfaces for language models that judge disputes or write summaries. */
@NullMarked
package computer.autonet.port.llm;

import org.jspecify.annotations.NullMarked;
