import { createPrivateKey, createPublicKey, hkdfSync, type KeyObject, randomBytes, sign } from "node:crypto";
import { createReadStream } from "node:fs";
import { writeFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { AutonetError } from "./errors.js";
import type { ProcessId } from "./generated/autonet/v1/process_id_pb.js";
import { sha256, toHex } from "./ids.js";

const KEY_SIZE = 32;
const MAX_FILE_BYTES = 16_384;
const PKCS8_PREFIX = Buffer.from("302e020100300506032b657004220420", "hex");

/** An Ed25519 identity. */
export class Key {
  readonly publicKey: Uint8Array;
  readonly address: string;
  readonly #private: KeyObject;

  constructor(seed: Uint8Array) {
    if (seed.length !== KEY_SIZE) {
      throw new AutonetError("KEY_INVALID", `the seed has ${seed.length} bytes; give ${KEY_SIZE}`);
    }
    this.#private = createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, seed]), format: "der", type: "pkcs8" });
    this.publicKey = createPublicKey(this.#private).export({ format: "der", type: "spki" }).subarray(-KEY_SIZE);
    this.address = toHex(sha256(this.publicKey));
  }

  static generate(): Key {
    return new Key(randomBytes(KEY_SIZE));
  }

  /** Reads an unencrypted PEM file, or a raw 32-byte seed. */
  static async load(path: string): Promise<Key> {
    const content = await buffer(createReadStream(path, { end: MAX_FILE_BYTES }));
    const seed = content.length === KEY_SIZE ? content : seedInPem(content.toString());
    if (!seed) throw new AutonetError("KEY_INVALID", `${path} is not a key file; give one unencrypted Ed25519 key as PEM`);
    return new Key(seed);
  }

  /** Creates an unencrypted PEM file that only its owner can read. It never overwrites one. */
  save(path: string): Promise<void> {
    const pem = this.#private.export({ format: "pem", type: "pkcs8" });
    return writeFile(path, pem, { flag: "wx", mode: 0o600, flush: true });
  }

  sign(data: Uint8Array): Uint8Array {
    return sign(null, data, this.#private);
  }

  /** Derives a secret for one purpose (MSG-15, with round 0). */
  salt(process: ProcessId, purpose: string): Uint8Array {
    const info = Buffer.concat([Buffer.alloc(4), process.hash, Buffer.alloc(8), Buffer.from(purpose)]);
    info.writeUInt32BE(process.kind);
    return new Uint8Array(hkdfSync("sha256", seedOf(this.#private), "autonet/salt/1", info, 32));
  }
}

function seedOf(key: KeyObject): Buffer {
  return key.export({ format: "der", type: "pkcs8" }).subarray(-KEY_SIZE);
}

function seedInPem(pem: string): Buffer | undefined {
  if (pem.match(/BEGIN PRIVATE KEY/g)?.length !== 1) return undefined;
  try {
    const key = createPrivateKey(pem);
    return key.asymmetricKeyType === "ed25519" ? seedOf(key) : undefined;
  } catch {
    return undefined;
  }
}
