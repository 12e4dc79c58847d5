/** Named grey-image data sets and their partition among participants. Subpackages read users' data and model files. */
@NullMarked
package computer.autonet.ml.data;

import org.jspecify.annotations.NullMarked;
