/** Hugging Face tokenizers, through DJL. */
@NullMarked
package computer.autonet.adapter.data.text;

import org.jspecify.annotations.NullMarked;
