package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Where an endpoint's answer goes: to a client of the server, or into a batch line. */
interface ResponseSink {
    boolean isDisconnected();

    default void requireConnected() {
        if (isDisconnected()) {
            throw ApiError.disconnected();
        }
    }

    /** An id for the answer or for one of its parts. */
    String newId(String prefix);

    /** The time of the answer, in seconds since 1970. */
    long epochSecond();

    void send(JsonNode body);

    /** Sends a chunk of a completion. The first event sends status 200. */
    void sendEvent(JsonNode event);

    /** Sends an event of the Responses API, to which it adds the type and a sequence number. */
    void sendEvent(String type, ObjectNode event);

    void endEvents();
}
