/**
 * The subset of Jinja that chat templates use (LLAMA-04). A template may come from a stranger, so it reaches only strings,
 * integers, lists and maps, and its time and memory are bounded.
 */
@NullMarked
package computer.autonet.ml.template;

import org.jspecify.annotations.NullMarked;
