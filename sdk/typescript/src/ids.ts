// Hashes and ids. An address or blob id is 64 hex digits, and a process id is "kind:hex".
import { createHash } from "node:crypto";
import { AutonetError } from "./errors.js";

export const ACCOUNT_KIND = 2;
export const PROGRAM_KIND = 10;
const PROGRAM_PREFIX = Buffer.from("prog", "base64url");
/** A receipt omits the outbox index of a created process. The search for it ends here, far beyond any real outbox. */
const MAX_OUTBOX = 1 << 16;

export function digest(algorithm: string, ...parts: (Uint8Array | string)[]): Buffer {
  return parts.reduce((hash, part) => hash.update(part), createHash(algorithm)).digest();
}

export function sha256(...parts: (Uint8Array | string)[]): Buffer {
  return digest("sha256", ...parts);
}

export function toHex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("hex");
}

export function parseHash(text: string): Buffer {
  if (!/^[0-9a-f]{64}$/i.test(text)) {
    throw new AutonetError("ID_INVALID", `'${text}' is not an id or address; give all 64 hex digits`);
  }
  return Buffer.from(text, "hex");
}

export function accountHash(network: string, owner: string): Buffer {
  return ownedHash(ACCOUNT_KIND, network, parseHash(owner));
}

export function ownedHash(kind: number, network: string, owner: Uint8Array): Buffer {
  return marked(kind, sha256(sha256("autonet/process/owned/1"), word(kind), parseHash(network), owner));
}

/** Whether the parent's entry at this slot can have created the child. */
export function isCreated(kind: number, child: Uint8Array, parent: Uint8Array, slot: bigint): boolean {
  const start = Buffer.concat([sha256("autonet/process/created/1"), word(kind), parent, word(slot)]);
  for (let index = 0; index < MAX_OUTBOX; index++) {
    if (marked(kind, sha256(start, word(index))).equals(child)) return true;
  }
  return false;
}

function word(value: number | bigint): Buffer {
  const bytes = Buffer.alloc(32);
  bytes.writeBigInt64BE(BigInt(value), 24);
  return bytes;
}

function marked(kind: number, hash: Buffer): Buffer {
  return kind === PROGRAM_KIND ? Buffer.concat([PROGRAM_PREFIX, hash.subarray(PROGRAM_PREFIX.length)]) : hash;
}

/** Completes an id whose "kind:" may be left out. */
export function withKind(kind: string, process: string): string {
  return `${kind}:${toHex(parseHash(process.startsWith(`${kind}:`) ? process.slice(kind.length + 1) : process))}`;
}
