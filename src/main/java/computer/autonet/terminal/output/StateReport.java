package computer.autonet.terminal.output;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Formats the state of any process kind by field name, with bytes in hexadecimal. */
public final class StateReport {
    private StateReport() {}

    public static Report add(Report report, Message state) {
        return add(report, "", state);
    }

    private static Report add(Report report, String before, Message message) {
        for (Map.Entry<FieldDescriptor, Object> set : message.getAllFields().entrySet()) {
            String name = (before + set.getKey().getName().replace('_', ' ')).strip();
            if (set.getValue() instanceof List<?> rows) {
                List<Object> values = new ArrayList<>();
                rows.forEach(row -> values.add(
                        row instanceof Message inner && !isId(inner) ? add(new Report(), "", inner) : value(row)));
                report.with(name, (Object) values);
            } else if (set.getValue() instanceof Message inner && !isId(inner)) {
                add(report, isKeyOrValue(name) ? "" : name + " ", inner);
            } else {
                report.with(name, value(set.getValue()));
            }
        }
        return report;
    }

    /** In the rows of a table the names of their own columns say enough. */
    private static boolean isKeyOrValue(String name) {
        return name.equals("key") || name.equals("value");
    }

    private static boolean isId(Message message) {
        return message.getDescriptorForType()
                .getFullName()
                .equals(computer.autonet.v1.ProcessId.getDescriptor().getFullName());
    }

    private static Object value(Object proto) {
        if (proto instanceof ByteString bytes) {
            return bytes.size() == Hash.SIZE
                    ? Ids.hash(bytes)
                    : Ids.bytes(bytes).toHex();
        }
        if (proto instanceof computer.autonet.v1.ProcessId id) {
            return Ids.fromProto(id);
        }
        return proto instanceof EnumValueDescriptor constant ? constant.getName() : proto;
    }
}
