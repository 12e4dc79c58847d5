package computer.autonet.process.access;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import java.util.Map;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/** {@link computer.autonet.base.Changes} as a stream, which may repeat a log. Nothing is listed until the stream runs. */
public record ChangedLogs(Source<Map.Entry<ProcessId, Long>, NotUsed> revisions, Bytes cursor, boolean everything) {}
