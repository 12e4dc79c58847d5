/** File formats for model weights: safetensors and ONNX. */
@NullMarked
package computer.autonet.ml.weights;

import org.jspecify.annotations.NullMarked;
