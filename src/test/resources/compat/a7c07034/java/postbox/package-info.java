/** A postbox that all share: it takes the data items of another protocol, which know nothing of Autonet. */
@NullMarked
package computer.autonet.toy.postbox;

import org.jspecify.annotations.NullMarked;
