/** The inner loops of the CPU's operators: scalar, vector and native forms that give the same bits. */
@NullMarked
package computer.autonet.ml.tensor.kernel;

import org.jspecify.annotations.NullMarked;
