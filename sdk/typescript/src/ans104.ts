// Signs ANS-104 data items (docs/spec/message.md).
import { AutonetError } from "./errors.js";
import { digest, sha256 } from "./ids.js";
import type { Key } from "./keys.js";

export type Tags = [name: string, value: string][];

const ED25519 = 2;
const NONE: Uint8Array = new Uint8Array();

function sha384(...parts: (Uint8Array | string)[]): Buffer {
  return digest("sha384", ...parts);
}

export function deepHash(value: Uint8Array | Uint8Array[]): Uint8Array {
  return Array.isArray(value)
    ? value.reduce((hash, part) => sha384(hash, deepHash(part)), sha384(`list${value.length}`))
    : sha384(sha384(`blob${value.length}`), sha384(value));
}

function avroLength(length: number): Uint8Array {
  const bytes: number[] = [];
  let rest = length * 2;
  for (; rest > 0x7f; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return Uint8Array.of(...bytes, rest);
}

export function encodeTags(tags: Tags): Uint8Array {
  if (tags.length === 0) return NONE;
  const texts = tags.flat().flatMap((text) => [avroLength(Buffer.byteLength(text)), Buffer.from(text)]);
  return Buffer.concat([avroLength(tags.length), ...texts, avroLength(0)]);
}

function optional(field: Uint8Array): Uint8Array {
  if (field.length !== 0 && field.length !== 32) {
    throw new AutonetError("ID_INVALID", `a target or anchor has ${field.length} bytes; give 32 or none`);
  }
  return Uint8Array.of(field.length ? 1 : 0, ...field);
}

export function signItem(key: Key, data: Uint8Array, tags: Tags = [], target = NONE, anchor = NONE): Uint8Array {
  const encoded = encodeTags(tags);
  const format = ["dataitem", "1", String(ED25519)].map((text) => Buffer.from(text));
  const signature = key.sign(deepHash([...format, key.publicKey, target, anchor, encoded, data]));
  const counts = Buffer.alloc(16);
  counts.writeUInt32LE(tags.length, 0);
  counts.writeUInt32LE(encoded.length, 8);
  const header = [Uint8Array.of(ED25519, 0), signature, key.publicKey, optional(target), optional(anchor)];
  return Buffer.concat([...header, counts, encoded, data]);
}

/** The id of an item that signItem returned. */
export function itemId(item: Uint8Array): Uint8Array {
  return sha256(item.subarray(2, 66));
}
