// Encrypts one market request to its provider (docs/spec/market.md).
import { createCipheriv, createDecipheriv, hkdfSync } from "node:crypto";
import { ml_kem768_x25519 as xwing } from "@noble/post-quantum/hybrid.js";
import { sha256 } from "./ids.js";

const PARTS = { input: 0, output: 1, reason: 2 };
const TAG_BYTES = 16;

/** Safe because each key encrypts one plaintext. */
const NONCE = Buffer.alloc(12);

/** An input, encrypted under a fresh X-Wing secret, which also opens the reply. */
export class SealedRequest {
  readonly envelope: Uint8Array;
  readonly salt: Uint8Array;
  readonly input: Uint8Array;

  constructor(providerKey: Uint8Array, tab: bigint, plaintext: Uint8Array) {
    const { cipherText, sharedSecret } = xwing.encapsulate(providerKey);
    const tabBytes = Buffer.alloc(8);
    tabBytes.writeBigUInt64BE(tab);
    this.envelope = cipherText;
    this.salt = sha256("autonet/market/1", sharedSecret, tabBytes);
    const cipher = createCipheriv("aes-256-gcm", this.#key("input"), NONCE);
    this.input = Buffer.concat([cipher.update(plaintext), cipher.final(), cipher.getAuthTag()]);
  }

  open(part: "output" | "reason", ciphertext: Uint8Array): string {
    const cipher = createDecipheriv("aes-256-gcm", this.#key(part), NONCE, { authTagLength: TAG_BYTES });
    cipher.setAuthTag(ciphertext.subarray(-TAG_BYTES));
    return Buffer.concat([cipher.update(ciphertext.subarray(0, -TAG_BYTES)), cipher.final()]).toString();
  }

  #key(part: keyof typeof PARTS): Buffer {
    return Buffer.from(hkdfSync("sha256", sha256(this.salt, Uint8Array.of(PARTS[part])), "", "autonet/seal/1", 32));
  }
}
