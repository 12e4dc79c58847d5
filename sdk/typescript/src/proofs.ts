// Checks state proofs offline (PROC-16 in docs/spec/process.md).
import { type DescMessage, fromBinary, type MessageShape } from "@bufbuild/protobuf";
import { AutonetError } from "./errors.js";
import { AccountStateSchema } from "./generated/autonet/v1/account_pb.js";
import { StateSnapshotSchema } from "./generated/autonet/v1/journal_pb.js";
import { StateProofSchema } from "./generated/autonet/v1/state_proof_pb.js";
import { ACCOUNT_KIND, accountHash, parseHash, sha256 } from "./ids.js";

/** Returns the owner's balance in the state with this root, which must come from a source that you trust. */
export function verifyBalance(proof: Uint8Array, known: { stateRoot: string; networkId: string; owner: string }): bigint {
  const { rest, tables } = decode(StateProofSchema, proof);
  if (!sha256(sha256("autonet/state/1"), sha256(rest), Buffer.concat(tables)).equals(parseHash(known.stateRoot))) {
    throw invalid("is for another state root");
  }
  const { process, domain } = decode(StateSnapshotSchema, rest);
  if (process?.kind !== ACCOUNT_KIND || !accountHash(known.networkId, known.owner).equals(process.hash)) {
    throw invalid("is for another account");
  }
  return BigInt(decode(AccountStateSchema, domain).balance);
}

function decode<D extends DescMessage>(schema: D, bytes: Uint8Array): MessageShape<D> {
  try {
    return fromBinary(schema, bytes);
  } catch {
    throw invalid("is malformed");
  }
}

function invalid(cause: string): AutonetError {
  return new AutonetError("DOES_NOT_HOLD", `the proof ${cause}; ask for another`);
}
