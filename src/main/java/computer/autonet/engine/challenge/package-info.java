/** Files challenges, and judges them by computation (docs/network/challenges.md). */
@NullMarked
package computer.autonet.engine.challenge;

import org.jspecify.annotations.NullMarked;
