/** A client's dealings with courts: filing cases, finding trials, voting, and reading verdicts. */
@NullMarked
package computer.autonet.client.court;

import org.jspecify.annotations.NullMarked;
