/** Participants that cheat, for demos and tests: what the protocol has to bear. */
@NullMarked
package computer.autonet.app.demo.adversary;

import org.jspecify.annotations.NullMarked;
