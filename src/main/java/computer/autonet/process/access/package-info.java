/** Access to processes from outside: submit, query, watch and list (docs/spec/host.md). */
@NullMarked
package computer.autonet.process.access;

import org.jspecify.annotations.NullMarked;
