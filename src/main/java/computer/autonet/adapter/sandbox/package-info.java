/** Sandboxes made of Linux namespaces. */
@NullMarked
package computer.autonet.adapter.sandbox;

import org.jspecify.annotations.NullMarked;
