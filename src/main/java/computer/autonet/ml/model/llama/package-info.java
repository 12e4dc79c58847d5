/** Llama-style language models with LoRA (docs/spec/language.md). */
@NullMarked
package computer.autonet.ml.model.llama;

import org.jspecify.annotations.NullMarked;
