// Verifies the certificate chains of Auto IDs (AUTOID-09 in docs/spec/autoid.md).
import { X509Certificate } from "node:crypto";
import { fromBinary } from "@bufbuild/protobuf";
import { AutonetError, hasCode } from "./errors.js";
import type { Gateway } from "./gateway.js";
import { AutoidState_RowsPairSchema, HolderKind, type IdCredential, type IdRow } from "./generated/autonet/v1/autoid_pb.js";
import { StateProofSchema } from "./generated/autonet/v1/state_proof_pb.js";
import { sha256, toHex } from "./ids.js";

const MAX_DEPTH = 4;
const MAX_BYTES = 1 << 20;
const SPIFFE = /^URI:spiffe:\/\/([0-9a-f]{64})\/([0-9a-f]{64}(?:\/.*)?)$/;
/** The start of an Ed25519 SubjectPublicKeyInfo (RFC 8410). */
const KEY_PREFIX = "302a300506032b6570032100";

type Row = IdRow & { credential: IdCredential };

export interface VerifiedId {
  id: string;
  /** Such as "agent buyer, for organisation acme". It is only the issuers' word: compare `id`. */
  holder: string;
  address: string;
}

/** Checks a PEM chain or one DER certificate against the gateway's log, which also supplies missing issuers. */
export async function verifyChain(gateway: Gateway, content: Uint8Array): Promise<VerifiedId> {
  const network = toHex(gateway.network.networkId);
  const chain = withoutOwnLeaf(parse(content), network, gateway.nowMillis());
  const id = checkStructure(chain, network);
  const [tree = "", ...labels] = id.split("/");
  let holder = await readRow(gateway, tree, "");
  const rows = [holder];
  for (const label of labels) {
    holder = await readRow(gateway, tree, `${holder.path}/${label}`);
    rows.push(holder);
  }
  const now = gateway.nowMillis();
  checkStatus(rows, now);
  rows.reverse();
  const whole = rows.map((row, index) => checkAgainstRow(chain[index], row, now));
  checkStructure(whole, network);
  whole.forEach((certificate, index) => {
    const issuer = whole[index + 1] ?? certificate;
    if (!(now >= Date.parse(certificate.validFrom) && certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey))) {
      throw refused("CHAIN_INVALID", "a certificate is not signed by its issuer, or is not valid yet");
    }
  });
  const names = rows.map((row) => `${HolderKind[row.kind].toLowerCase()} ${row.label}`);
  return { id, holder: names.join(", for "), address: toHex(sha256(holder.credential.key)) };
}

function parse(content: Uint8Array): X509Certificate[] {
  if (content.length > MAX_BYTES) throw refused("TOO_LARGE", "the chain is larger than 1 MiB");
  // PEM is ASCII, so without its zero bytes UTF-16 reads the same.
  const text = Buffer.from(content).toString("latin1").replaceAll("\0", "");
  const blocks = [...text.matchAll(/-----BEGIN CERTIFICATE-----([^-]*)/g)].map(([, body = ""]) => Buffer.from(body, "base64"));
  if (blocks.length > MAX_DEPTH) throw refused("CHAIN_TOO_DEEP", `the chain has more than ${MAX_DEPTH} certificates`);
  return blocks.length ? blocks.map(decode) : [decode(content)];
}

function decode(der: Uint8Array): X509Certificate {
  try {
    return new X509Certificate(der);
  } catch {
    throw refused("CHAIN_UNREADABLE", "there is no certificate, or a damaged or truncated one");
  }
}

function idOf(certificate: X509Certificate, network: string): string {
  const [uri = "", ...others] = (certificate.subjectAltName ?? "").split(", ").filter((name) => name.startsWith("URI:"));
  const match = SPIFFE.exec(uri);
  if (!match || others.length) throw refused("CHAIN_INVALID", "a certificate lacks the SPIFFE URI of an Auto ID");
  if (match[1] !== network) throw refused("WRONG_NETWORK", `the chain is from network ${match[1]}`);
  return `autoid:${match[2]}`;
}

/** Checks and removes the leaf that an issuer signs for its own key. */
function withoutOwnLeaf(chain: X509Certificate[], network: string, now: bigint): X509Certificate[] {
  const [leaf, own] = chain;
  if (!leaf || !own || leaf.ca || !own.ca || idOf(leaf, network) !== idOf(own, network)) return chain;
  if (!leaf.publicKey.equals(own.publicKey)) throw refused("NOT_IN_LOG", "the leaf does not have its id's key");
  if (now > Date.parse(leaf.validTo)) throw refused("EXPIRED", "the leaf has expired");
  if (!(now >= Date.parse(leaf.validFrom) && leaf.verify(own.publicKey))) {
    throw refused("CHAIN_INVALID", "the leaf is not signed by its id, or is not valid yet");
  }
  return chain.slice(1);
}

function checkStructure(chain: X509Certificate[], network: string): string {
  const ids = chain.map((certificate) => idOf(certificate, network));
  chain.slice(1).forEach((issuer, below) => {
    if (ids[below + 1] !== ids[below]?.split("/").slice(0, -1).join("/")) {
      throw refused("CHAIN_OUT_OF_ORDER", "a certificate is not followed by its parent's");
    }
    if (!issuer.ca) throw refused("ISSUED_BY_LEAF", "an issuer may not issue certificates");
  });
  return ids[0] ?? "";
}

async function readRow(gateway: Gateway, tree: string, path: string): Promise<Row> {
  const request = { process: gateway.parseProcess(tree), table: "domain.rows", key: sha256(path) };
  try {
    const { proof } = await gateway.call((api) => api.getProof(request));
    const found = fromBinary(StateProofSchema, proof).asked?.found;
    const row = found && request.key.equals(found.key) ? fromBinary(AutoidState_RowsPairSchema, found.row).value : undefined;
    if (row?.credential) return { ...row, credential: row.credential };
  } catch (error) {
    if (!hasCode(error, ["NO_SUCH_PROCESS"])) throw error;
  }
  throw refused("NOT_IN_LOG", "the id was never issued");
}

function checkStatus(rows: Row[], now: bigint): void {
  if (rows.some((row) => row.revokedBy > 0)) throw refused("REVOKED", "the id or an ancestor is revoked");
  let recovered = 0n;
  for (const row of rows) {
    if (row.credential.slot <= recovered) throw refused("SUSPENDED", `${row.label} awaits renewal by its issuer`);
    if (row.recoveredSlot > recovered) recovered = row.recoveredSlot;
  }
  if (rows.some((row) => now >= row.credential.untilMillis)) throw refused("EXPIRED", "the id or an ancestor has expired");
}

function checkAgainstRow(given: X509Certificate | undefined, { label, credential }: Row, now: bigint): X509Certificate {
  if (!credential.certificate.length) throw refused("NOT_IN_LOG", `the key of ${label} has no certificate`);
  const certificate = given ?? decode(credential.certificate);
  if (now > Date.parse(certificate.validTo)) throw refused("EXPIRED", `the certificate of ${label} has expired`);
  if (
    !credential.accepted.some((hash) => sha256(certificate.raw).equals(hash)) ||
    toHex(certificate.publicKey.export({ type: "spki", format: "der" })) !== KEY_PREFIX + toHex(credential.key)
  ) {
    throw refused("NOT_IN_LOG", `the certificate of ${label} is not recorded for its current key`);
  }
  return certificate;
}

function refused(code: string, cause: string): AutonetError {
  return new AutonetError(code, `${cause}; ask the holder for a current chain`);
}
