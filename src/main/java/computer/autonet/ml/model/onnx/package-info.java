/** Compiles ONNX graphs into steps on the operators of {@code ml.tensor}. */
@NullMarked
package computer.autonet.ml.model.onnx;

import org.jspecify.annotations.NullMarked;
