/** Hugging Face tokenizers, through DJL. */
@NullMarked
package computer.autonet.ml.data.text;

import org.jspecify.annotations.NullMarked;
