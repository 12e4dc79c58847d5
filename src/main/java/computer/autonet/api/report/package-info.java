/** Turns the results of services into what commands print, which is also the JSON in the library's results. Not for programs. */
@NullMarked
package computer.autonet.api.report;

import org.jspecify.annotations.NullMarked;
