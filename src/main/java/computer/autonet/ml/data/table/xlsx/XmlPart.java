package computer.autonet.ml.data.table.xlsx;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.SizeBudget;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.support.ProgressMeter;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Streams the elements of one XML file in a workbook in bounded memory. Namespaces are ignored, and DTDs are refused. */
final class XmlPart implements Closeable {
    /** The parser holds a whole tag or comment in memory, and every name that it has seen. */
    private static final int MAX_TOKEN_BYTES = 4 << 20;

    private static final int MAX_NAMES = 10_000;
    private static final String REMEDY = "save it again as xlsx or CSV";
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private final String file;
    private final ProgressMeter meter;
    private final Reader in;
    private final XMLStreamReader xml;
    private final SizeBudget token;
    private final Set<String> names = new HashSet<>();
    private int depth;

    /** Closing the part also closes the meter. */
    XmlPart(String file, InputStream content, ProgressMeter meter) throws IOException {
        this.meter = meter;
        this.file = file;
        token = SizeBudget.of(file, MAX_TOKEN_BYTES, "bytes in one XML tag", REMEDY);
        in = decode(new BufferedInputStream(token.meter(content)));
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        // These limits also count every &amp;, of which JDK 24 and later allow only 100,000.
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
        factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
        try {
            xml = factory.createXMLStreamReader(in);
        } catch (XMLStreamException e) {
            throw damaged(file, "invalid XML");
        }
    }

    /** The parser's own decoder would print its errors to standard error. */
    private static Reader decode(InputStream in) throws IOException {
        in.mark(1);
        int first = in.read();
        in.reset();
        in.readNBytes(first == 0xEF ? 3 : 0);
        return new InputStreamReader(
                in, (first >= 0xFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).newDecoder());
    }

    static DataException damaged(String file, String problem) {
        return DataException.malformed(file + " is a damaged workbook: " + problem, REMEDY);
    }

    int depth() {
        return depth;
    }

    /** Moves to the next element inside the one at depth {@code parent}, where 0 is the document. False at its end. */
    boolean nextIn(int parent) {
        while (depth >= parent) {
            if (advance() == XMLStreamConstants.START_ELEMENT) {
                return true;
            }
        }
        return false;
    }

    String name() {
        return unprefixed(xml.getLocalName());
    }

    private static String unprefixed(String name) {
        return name.substring(name.indexOf(':') + 1);
    }

    /** Empty if absent. */
    String attribute(String name) {
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            if (unprefixed(xml.getAttributeLocalName(i)).equals(name)) {
                return xml.getAttributeValue(i);
            }
        }
        return "";
    }

    boolean flag(String name) {
        return attribute(name).equals("1") || attribute(name).equals("true");
    }

    int integer(String name, int absent) {
        String value = attribute(name);
        try {
            return value.isEmpty() ? absent : Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw damaged(file, Cells.quote(value) + " is not an index");
        }
    }

    /** Consumes the current element, and returns its text. */
    String text() {
        return unescape(appendText(new StringBuilder()));
    }

    /** Consumes a string of formatted runs, and returns it without phonetic hints. */
    String richText() {
        var text = new StringBuilder();
        for (int parent = depth; nextIn(parent); ) {
            if (name().equals("t")) {
                appendText(text);
            } else if (name().equals("rPh")) {
                text();
            }
        }
        return unescape(text);
    }

    private StringBuilder appendText(StringBuilder text) {
        for (int parent = depth; depth >= parent; ) {
            if (advance() == XMLStreamConstants.CHARACTERS) {
                text.append(xml.getTextCharacters(), xml.getTextStart(), xml.getTextLength());
                if (text.length() > DataLimits.MAX_ROW_CHARS) {
                    throw DataLimits.exceeded(
                            "a cell of " + file, DataLimits.MAX_ROW_CHARS, "characters", "shorten it");
                }
            }
        }
        return text;
    }

    private static String unescape(StringBuilder text) {
        return text.indexOf("_x") < 0
                ? text.toString()
                : ESCAPE.matcher(text)
                        .replaceAll(code ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }

    private int advance() {
        token.reset();
        try {
            int event = xml.next();
            switch (event) {
                case XMLStreamConstants.START_ELEMENT -> enter();
                case XMLStreamConstants.END_ELEMENT, XMLStreamConstants.END_DOCUMENT -> depth--;
                case XMLStreamConstants.PROCESSING_INSTRUCTION -> count(xml.getPITarget());
                case XMLStreamConstants.DTD -> throw damaged(file, "it has a DTD");
                default -> {}
            }
            return event;
        } catch (XMLStreamException e) {
            throw damaged(file, "invalid XML");
        }
    }

    private void enter() {
        if (++depth > DataLimits.MAX_NESTING) {
            throw DataLimits.exceeded(file, DataLimits.MAX_NESTING, "levels of nested XML", REMEDY);
        }
        count(xml.getLocalName());
        for (int i = 0; i < xml.getAttributeCount(); i++) {
            String prefix = xml.getAttributePrefix(i);
            count(
                    prefix == null || prefix.isEmpty()
                            ? xml.getAttributeLocalName(i)
                            : prefix + ":" + xml.getAttributeLocalName(i));
        }
    }

    private void count(String name) {
        if (names.add(name) && names.size() > MAX_NAMES) {
            throw DataLimits.exceeded(file, MAX_NAMES, "different XML names", REMEDY);
        }
    }

    @Override
    public void close() throws IOException {
        try (meter) {
            in.close();
        }
    }
}
