package computer.autonet.port.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;

/** A Windows access control list that admits only the user who runs the program. */
record OwnerAcl(List<AclEntry> value) implements FileAttribute<List<AclEntry>> {
    static OwnerAcl of(Path path, AclEntryFlag... inheritance) throws IOException {
        return new OwnerAcl(List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(user(path))
                .setPermissions(AclEntryPermission.values())
                .setFlags(inheritance)
                .build()));
    }

    private static UserPrincipal user(Path path) throws IOException {
        // Unlike user.name, this includes the domain.
        String name = ProcessHandle.current().info().user().orElseGet(() -> System.getProperty("user.name"));
        try {
            return path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(name);
        } catch (IOException domainUnreachable) {
            // Only a fallback, because the files of an elevated process belong to the group of administrators.
            Path probe = Files.createTempFile("autonet-", "");
            try {
                return Files.getOwner(probe);
            } finally {
                Renames.delete(probe);
            }
        }
    }

    @Override
    public String name() {
        return "acl:acl";
    }
}
