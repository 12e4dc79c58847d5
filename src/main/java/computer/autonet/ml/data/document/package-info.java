/** Finds the documents of a folder, and splits texts into passages that a model reads whole. */
@NullMarked
package computer.autonet.ml.data.document;

import org.jspecify.annotations.NullMarked;
