/** Model families of determinism class {@code cpu-2}: MLP, CNN and BERT encoders (docs/spec/kernels.md). */
@NullMarked
package computer.autonet.adapter.model;

import org.jspecify.annotations.NullMarked;
