/**
 * Uses of Pekko's non-public parts. The only others are the extensions of its Cassandra plugin in {@code adapter.journal}, which need
 * the database's driver and which the compiler checks.
 */
@NullMarked
package computer.autonet.process.pekko;

import org.jspecify.annotations.NullMarked;
