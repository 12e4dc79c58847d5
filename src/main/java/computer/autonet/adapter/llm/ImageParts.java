package computer.autonet.adapter.llm;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ArrayNode;
import computer.autonet.base.Hash;
import computer.autonet.port.llm.EvidenceImage;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Images in a chat request, as OpenAI's {@code image_url} content parts with data URLs. */
final class ImageParts {
    /** No party's text can match: inside a JSON string, the quotes would be escaped. */
    private static final Pattern DATA_URL = Pattern.compile("\\{\"url\":\"data:image/[a-z]++;base64,([^\"]*+)\"");

    private ImageParts() {}

    /** A message's content: the material, the numbered images, and the question, which has the last word. */
    static ArrayNode content(String material, List<EvidenceImage> images, String question) {
        ArrayNode parts = JSON.createArrayNode();
        for (int i = 0; i < images.size(); i++) {
            EvidenceImage image = images.get(i);
            String label = (i == 0 ? material : "") + "\n\nImage " + (i + 1) + ":";
            parts.addObject().put("type", "text").put("text", label);
            String data = Base64.getEncoder().encodeToString(image.content().toArray());
            parts.addObject()
                    .put("type", "image_url")
                    .putObject("image_url")
                    .put("url", "data:" + image.mediaType() + ";base64," + data);
        }
        parts.addObject().put("type", "text").put("text", question);
        return parts;
    }

    static long count(String request) {
        return DATA_URL.matcher(request).results().count();
    }

    /** The request with each image replaced by its hash. */
    static String abridged(String request) {
        return DATA_URL.matcher(request)
                .replaceAll(url -> "{\"url\":\"sha256:"
                        + Hash.digest(Base64.getDecoder().decode(url.group(1))).toHex() + "\"");
    }
}
