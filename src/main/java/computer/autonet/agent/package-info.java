/** The files, money and trainings of an agent that acts for its owner (docs/programming/agents.md). */
@NullMarked
package computer.autonet.agent;

import org.jspecify.annotations.NullMarked;
