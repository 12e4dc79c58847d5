package computer.autonet.adapter.keystore;

import computer.autonet.protocol.crypto.SigningKey;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.pkcs.ContentInfo;
import org.bouncycastle.asn1.pkcs.EncryptedData;
import org.bouncycastle.asn1.pkcs.MacData;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.SafeBag;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.pkcs.PKCS12PfxPdu;
import org.bouncycastle.pkcs.PKCS12SafeBag;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.bc.BcPKCS12MacCalculatorBuilderProvider;

/**
 * The keys in one state of a PKCS#12 file. Each is decrypted when it is first used: to make a password costly to guess, the format
 * makes each key costly to decrypt, and a command needs one of many.
 */
final class SealedKeys {
    private final SortedMap<String, Pbes2> sealed;
    private final Map<String, Optional<SigningKey>> opened;
    private final char[] password;

    private SealedKeys(SortedMap<String, Pbes2> sealed, Map<String, Optional<SigningKey>> opened, char[] password) {
        this.sealed = sealed;
        this.opened = opened;
        this.password = password;
    }

    /**
     * Of an intact file in the usual form: a MAC by SHA-256 that fits the password, {@link Pbes2}, and a name of its own for each
     * key. Nothing for any other file, of which a provider then says what it holds or what is wrong with it.
     */
    static Optional<SealedKeys> of(byte[] file, char[] password) {
        try {
            var parts = new PKCS12PfxPdu(file);
            if (!isProven(parts, password)) {
                return Optional.empty();
            }
            SortedMap<String, Pbes2> found = new TreeMap<>();
            for (ContentInfo part : parts.getContentInfos()) {
                Optional<byte[]> bags = plain(part, password);
                if (bags.isEmpty() || !collect(bags.get(), found)) {
                    return Optional.empty();
                }
            }
            return Optional.of(new SealedKeys(found, new TreeMap<>(), password));
        } catch (IOException | PKCSException | InvalidCipherTextException | RuntimeException unusual) {
            // Bouncy Castle answers malformed ASN.1 with unchecked exceptions of many classes.
            return Optional.empty();
        }
    }

    private static boolean isProven(PKCS12PfxPdu parts, char[] password) throws PKCSException {
        MacData mac = parts.toASN1Structure().getMacData();
        return mac != null
                && mac.getMac().getAlgorithmId().getAlgorithm().equals(NISTObjectIdentifiers.id_sha256)
                && Pbes2.isBounded(mac.getIterationCount())
                && parts.isMacValid(new BcPKCS12MacCalculatorBuilderProvider(named -> new SHA256Digest()), password);
    }

    private static Optional<byte[]> plain(ContentInfo part, char[] password) throws InvalidCipherTextException {
        if (part.getContentType().equals(PKCSObjectIdentifiers.data)) {
            return Optional.of(ASN1OctetString.getInstance(part.getContent()).getOctets());
        }
        EncryptedData data = EncryptedData.getInstance(part.getContent());
        Optional<Pbes2> encrypted =
                Pbes2.of(data.getEncryptionAlgorithm(), data.getContent().getOctets());
        return encrypted.isEmpty()
                ? Optional.empty()
                : Optional.of(encrypted.get().decrypt(password));
    }

    /** Adds the keys among some bags; false at a bag that is neither a certificate nor a usual key with a new name. */
    private static boolean collect(byte[] bags, Map<String, Pbes2> found) {
        for (ASN1Encodable each : ASN1Sequence.getInstance(bags)) {
            var bag = new PKCS12SafeBag(SafeBag.getInstance(each));
            if (bag.getType().equals(PKCSObjectIdentifiers.certBag)) {
                continue;
            }
            Optional<String> name = name(bag);
            Optional<Pbes2> key = bag.getBagValue() instanceof PKCS8EncryptedPrivateKeyInfo info
                    ? Pbes2.of(info.getEncryptionAlgorithm(), info.getEncryptedData())
                    : Optional.empty();
            if (name.isEmpty() || key.isEmpty() || found.put(name.get(), key.get()) != null) {
                return false;
            }
        }
        return true;
    }

    /** Of whatever Bouncy Castle's provider reads, all decrypted at once. */
    static SealedKeys opened(KeyStore store, char[] password) throws GeneralSecurityException {
        SortedMap<String, Optional<SigningKey>> found = new TreeMap<>();
        for (String name : Collections.list(store.aliases())) {
            if (store.isKeyEntry(name)) {
                found.put(name, KeyForms.ofPkcs8(store.getKey(name, password).getEncoded()));
            }
        }
        return new SealedKeys(Collections.emptySortedMap(), found, password);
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
    synchronized Optional<SigningKey> key(String name) throws InvalidCipherTextException {
        Optional<SigningKey> known = opened.get(name);
        if (known == null) {
            known = KeyForms.ofPkcs8(
                    Objects.requireNonNull(sealed.get(name), name).decrypt(password));
            opened.put(name, known);
        }
        return known;
    }
}
