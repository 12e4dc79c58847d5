// Reads ANS-104 data items and checks their signatures (docs/spec/message.md).
import { constants, createHash, verify } from "node:crypto";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { keccak_256 } from "@noble/hashes/sha3.js";
import { ml_dsa65 } from "@noble/post-quantum/ml-dsa.js";
import { deepHash, type Tags } from "./ans104.js";
import { sha256 } from "./ids.js";

const RSA = 1;
const ED25519 = 2;
const ETHEREUM = 3;
const HYBRID = 0x8001;
const HYBRID_LABEL = "COMPSIG-MLDSA65-Ed25519-SHA512";
const SIGNATURE_AND_OWNER_SIZES: Record<number, number[]> = {
  [RSA]: [512, 512],
  [ED25519]: [64, 32],
  [ETHEREUM]: [65, 65],
  [HYBRID]: [3373, 1984],
};

export interface SignedItem {
  target: Buffer;
  tags: Tags;
  data: Buffer;
}

/** The item's content, if it is well-formed and the identity with this address signed it. */
export function signedBy(signer: Uint8Array, item: Uint8Array): SignedItem | undefined {
  const read = reader(item);
  try {
    const scheme = read(2).readUInt16LE();
    const [signature, owner] = SIGNATURE_AND_OWNER_SIZES[scheme].map(read);
    if (!sha256(owner).equals(signer)) return undefined;
    const target = read(32 * read(1).readUInt8());
    const anchor = read(32 * read(1).readUInt8());
    read(8); // This count of tags is not signed.
    const tags = read(Number(read(8).readBigUInt64LE()));
    const data = read(item.length);
    const format = ["dataitem", "1", String(scheme)].map((text) => Buffer.from(text));
    const digest = deepHash([...format, owner, target, anchor, tags, data]);
    return isValid(scheme, owner, signature, digest) ? { target, tags: decodeTags(tags), data } : undefined;
  } catch {
    return undefined;
  }
}

function reader(bytes: Uint8Array): (size: number) => Buffer {
  let position = 0;
  return (size) => Buffer.from(bytes.subarray(position, (position += size)));
}

function isValid(scheme: number, owner: Buffer, signature: Buffer, digest: Uint8Array): boolean {
  const encoded = owner.toString("base64url");
  if (scheme === ED25519) {
    return verify(null, digest, { format: "jwk", key: { kty: "OKP", crv: "Ed25519", x: encoded } }, signature);
  }
  if (scheme === HYBRID) {
    const prefix = Buffer.from(`CompositeAlgorithmSignatures2025${HYBRID_LABEL}\0`);
    const signed = Buffer.concat([prefix, createHash("sha512").update(digest).digest()]);
    return (
      ml_dsa65.verify(signature.subarray(0, -64), signed, owner.subarray(0, -32), { context: Buffer.from(HYBRID_LABEL) }) &&
      isValid(ED25519, owner.subarray(-32), signature.subarray(-64), signed)
    );
  }
  if (scheme === RSA) {
    const pss = { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: constants.RSA_PSS_SALTLEN_AUTO };
    return verify("sha256", digest, { format: "jwk", key: { kty: "RSA", n: encoded, e: "AQAB" }, ...pss }, signature);
  }
  const hash = keccak_256(Buffer.concat([Buffer.from("\x19Ethereum Signed Message:\n48"), digest]));
  return secp256k1.verify(signature.subarray(0, 64), hash, owner, { prehash: false });
}

function decodeTags(encoded: Buffer): Tags {
  const read = reader(encoded);
  const length = (): number => {
    let value = 0;
    for (const shift of [0, 7, 14]) {
      const byte = read(1).readUInt8();
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value >> 1;
    }
    throw new RangeError("a tag is too long");
  };
  const text = (): string => read(length()).toString();
  return encoded.length ? Array.from({ length: length() }, () => [text(), text()]) : [];
}
