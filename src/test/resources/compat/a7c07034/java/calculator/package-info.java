/** A calculator that all share: a kind without records and messages, whose rules take their time. */
@NullMarked
package computer.autonet.toy.calculator;

import org.jspecify.annotations.NullMarked;
