package computer.autonet.port.file;

import java.io.IOException;

/** A file whose size or content rules it out, with a cause and a remedy that are written for the user. */
public class UnusableFileException extends IOException {
    private static final long serialVersionUID = 1;

    private final String found;
    private final String remedy;

    public UnusableFileException(String found, String remedy) {
        super(found + "; " + remedy);
        this.found = found;
        this.remedy = remedy;
    }

    /** The cause, including the file's name. */
    public String found() {
        return found;
    }

    public String remedy() {
        return remedy;
    }
}
