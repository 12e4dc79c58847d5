package computer.autonet.port.llm;

import computer.autonet.port.file.UnusableFileException;

/** The check of images that parties and judges share (TRIAL-14). */
public interface EvidenceImageDecoder {
    /**
     * @param name identifies the file in an error
     * @throws UnusableFileException if the file is not a whole PNG or JPEG image within the limits
     */
    EvidenceImage decode(String name, byte[] file) throws UnusableFileException;
}
