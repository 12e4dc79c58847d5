package computer.autonet.engine.batch;

import java.util.Iterator;

/** The results of a job's rows, in order, and how many were recomputed. The results can be read once. */
public record BatchResults(RowSpool rows, Iterator<RowResult> results, long checkedRows) {}
