/** The folder in which a trained model is saved for {@code predict}, for further training and for Python. */
@NullMarked
package computer.autonet.ml.folder;

import org.jspecify.annotations.NullMarked;
