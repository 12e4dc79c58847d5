/** Compiles ONNX graphs into steps on the operators of {@code adapter.tensor}. */
@NullMarked
package computer.autonet.adapter.model.onnx;

import org.jspecify.annotations.NullMarked;
