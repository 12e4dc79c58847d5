/** Judges' prompts, and clients of language models behind OpenAI-compatible chat completion endpoints. */
@NullMarked
package computer.autonet.adapter.llm;

import org.jspecify.annotations.NullMarked;
