/** Image encoders that learn without labels (docs/spec/jepa.md). */
@NullMarked
package computer.autonet.ml.model.jepa;

import org.jspecify.annotations.NullMarked;
