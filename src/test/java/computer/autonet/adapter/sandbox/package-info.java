/** Tests of the sandbox. */
@NullMarked
package computer.autonet.adapter.sandbox;

import org.jspecify.annotations.NullMarked;
