package computer.autonet.service.stored;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.inference.MarketJson;

/** The description of an uploaded or written file. Times are seconds since 1970. */
record StoredFile(String id, String filename, String purpose, long bytes, long createdAt, long expiresAt) {
    static final String INPUT = "batch";
    static final String OUTPUT = "batch_output";

    /** OpenAI's file object. */
    ObjectNode toJson() {
        return MarketJson.object()
                .put("id", id)
                .put("object", "file")
                .put("bytes", bytes)
                .put("created_at", createdAt)
                .put("expires_at", expiresAt)
                .put("filename", filename)
                .put("purpose", purpose)
                .put("status", "processed");
    }
}
