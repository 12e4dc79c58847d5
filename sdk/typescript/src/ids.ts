// Hashes and ids. An address or blob id is 64 hex digits, and a process id is "kind:hex".
import { createHash } from "node:crypto";
import { AutonetError } from "./errors.js";

export const ACCOUNT_KIND = 2;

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
  return sha256(sha256("autonet/process/owned/1"), Buffer.alloc(32).fill(kind, 31), parseHash(network), owner);
}

/** Completes an id whose "kind:" may be left out. */
export function withKind(kind: string, process: string): string {
  return `${kind}:${toHex(parseHash(process.startsWith(`${kind}:`) ? process.slice(kind.length + 1) : process))}`;
}
