/** Finds the files of a pretrained model in a folder, in a local cache or on the Hugging Face Hub. */
@NullMarked
package computer.autonet.ml.hub;

import org.jspecify.annotations.NullMarked;
