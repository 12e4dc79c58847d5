/** Shared helpers for threads, JSON and safetensors headers. Every layer except the pure {@code base} and {@code protocol} may use them. */
@NullMarked
package computer.autonet.support;

import org.jspecify.annotations.NullMarked;
