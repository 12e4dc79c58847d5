/** What a court and a challenged process know of each other (docs/spec/challenge.md). */
@NullMarked
package computer.autonet.protocol.challenge;

import org.jspecify.annotations.NullMarked;
