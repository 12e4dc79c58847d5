package computer.autonet.service.stored;

import java.nio.file.Path;

/** The files of an unfinished batch. */
record BatchFolder(Path path) {
    /** The requests that the job gets. */
    Path input() {
        return path.resolve("input.jsonl");
    }

    /** The error lines of the others. */
    Path refused() {
        return path.resolve("refused.jsonl");
    }

    /** What the job writes: one line for each line of {@link #input}. */
    Path result() {
        return path.resolve("result.jsonl");
    }

    /** The job's journal or kept answers, from which it continues. */
    Path state() {
        return path.resolve("state");
    }
}
