/** A notebook, which an account founds: the smallest kind of process that is one. */
@NullMarked
package computer.autonet.toy.notebook;

import org.jspecify.annotations.NullMarked;
