package computer.autonet.adapter.keystore;

import computer.autonet.protocol.crypto.SigningKey;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.pkcs.ContentInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.operator.InputDecryptorProvider;
import org.bouncycastle.pkcs.PKCS12PfxPdu;
import org.bouncycastle.pkcs.PKCS12SafeBag;
import org.bouncycastle.pkcs.PKCS12SafeBagFactory;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The keys in one state of a PKCS#12 file. Each is decrypted when it is first used: to make a password costly to guess, the format
 * makes each key costly to decrypt, and a command needs one of many.
 */
final class SealedKeys {
    private final SortedMap<String, PKCS8EncryptedPrivateKeyInfo> sealed;
    private final Map<String, Optional<SigningKey>> opened;
    private final @Nullable KeyStore jdk;
    private final char[] password;

    private SealedKeys(
            SortedMap<String, PKCS8EncryptedPrivateKeyInfo> sealed,
            Map<String, Optional<SigningKey>> opened,
            @Nullable KeyStore jdk,
            char[] password) {
        this.sealed = sealed;
        this.opened = opened;
        this.password = password;
        this.jdk = jdk;
    }

    static SealedKeys none() {
        return new SealedKeys(Collections.emptySortedMap(), Map.of(), null, new char[0]);
    }

    /**
     * Nothing if some key has no name of its own in the file, or is encrypted together with others: other programs may do that.
     *
     * @param jdk what the JDK has read from the file
     */
    static Optional<SealedKeys> of(byte[] file, KeyStore jdk, int keys, char[] password) throws IOException {
        SortedMap<String, PKCS8EncryptedPrivateKeyInfo> found = new TreeMap<>();
        for (ContentInfo part : new PKCS12PfxPdu(file).getContentInfos()) {
            if (part.getContentType().equals(PKCSObjectIdentifiers.data)) {
                for (PKCS12SafeBag bag : new PKCS12SafeBagFactory(part).getSafeBags()) {
                    if (bag.getBagValue() instanceof PKCS8EncryptedPrivateKeyInfo key) {
                        name(bag).ifPresent(name -> found.put(name, key));
                    }
                }
            }
        }
        return found.size() == keys
                ? Optional.of(new SealedKeys(found, new TreeMap<>(), jdk, password))
                : Optional.empty();
    }

    /** Of whatever Bouncy Castle reads, all decrypted at once. */
    static SealedKeys opened(KeyStore store, char[] password) throws GeneralSecurityException {
        SortedMap<String, Optional<SigningKey>> found = new TreeMap<>();
        for (String name : Collections.list(store.aliases())) {
            if (store.isKeyEntry(name)) {
                found.put(name, KeyForms.ofPkcs8(store.getKey(name, password).getEncoded()));
            }
        }
        return new SealedKeys(Collections.emptySortedMap(), found, null, password);
    }

    private static Optional<String> name(PKCS12SafeBag bag) {
        Attribute[] attributes = bag.getAttributes();
        if (attributes == null) {
            return Optional.empty();
        }
        for (Attribute attribute : attributes) {
            if (attribute.getAttrType().equals(PKCS12SafeBag.friendlyNameAttribute)
                    && attribute.getAttributeValues()[0] instanceof ASN1String name) {
                return Optional.of(name.getString());
            }
        }
        return Optional.empty();
    }

    List<String> names() {
        return List.copyOf(sealed.isEmpty() ? opened.keySet() : sealed.keySet());
    }

    /** Empty for a key with which Autonet cannot sign. */
    synchronized Optional<SigningKey> key(String name) throws IOException, PKCSException {
        Optional<SigningKey> known = opened.get(name);
        if (known == null) {
            known = KeyForms.ofPkcs8(decrypted(name));
            opened.put(name, known);
        }
        return known;
    }

    /** By the JDK where it can: Bouncy Castle's provider takes longer to start than the key to decrypt. */
    private byte[] decrypted(String name) throws IOException, PKCSException {
        Optional<Key> read = byJdk(name);
        if (read.isPresent()) {
            return read.get().getEncoded();
        }
        InputDecryptorProvider decryptor = new JcePKCSPBEInputDecryptorProviderBuilder()
                .setProvider(KeyForms.bouncyCastle())
                .build(password);
        return Objects.requireNonNull(sealed.get(name), name)
                .decryptPrivateKeyInfo(decryptor)
                .getEncoded();
    }

    /** The JDK ignores capitals in names, so it is asked only for a name that no other equals in that way. */
    private Optional<Key> byJdk(String name) {
        if (jdk == null
                || sealed.keySet().stream().filter(name::equalsIgnoreCase).count() != 1) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(jdk.getKey(name, password));
        } catch (GeneralSecurityException unknownToIt) {
            return Optional.empty();
        }
    }
}
