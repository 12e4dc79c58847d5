/** Runs batch jobs for a program that gives values instead of files, and keeps their model loaded. */
@NullMarked
package computer.autonet.service.values;

import org.jspecify.annotations.NullMarked;
