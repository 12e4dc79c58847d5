/** The practice network of {@code network start}: its folder, ports, profile and processes. */
@NullMarked
package computer.autonet.service.practice;

import org.jspecify.annotations.NullMarked;
