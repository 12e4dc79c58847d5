/** The checks of accepted updates by checkers and panels (CHECK-xx). */
@NullMarked
package computer.autonet.protocol.project.check;

import org.jspecify.annotations.NullMarked;
