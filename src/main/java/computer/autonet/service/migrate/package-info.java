/**
 * Converts a network in the format of commit d170c4c to the current one (docs/spec/migrate.md). It reads the recorded events with
 * that format's protobuf schema, and contains none of its rules.
 */
@NullMarked
package computer.autonet.service.migrate;

import org.jspecify.annotations.NullMarked;
