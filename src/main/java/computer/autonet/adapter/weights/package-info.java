/** File formats for model weights: safetensors and ONNX. */
@NullMarked
package computer.autonet.adapter.weights;

import org.jspecify.annotations.NullMarked;
