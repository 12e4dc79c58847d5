"""Checks state proofs offline (PROC-16 in docs/spec/process.md)."""

from google.protobuf.message import DecodeError

from .errors import AutonetError
from .ids import ACCOUNT_KIND, account_hash, parse_hash, sha256
from .v1.account_pb2 import AccountState
from .v1.journal_pb2 import StateSnapshot
from .v1.state_proof_pb2 import StateProof


def verify_balance(proof: bytes, *, state_root: str, network_id: str, owner: str) -> int:
    """Returns the owner's balance in the state with this root, which must come from a source that you trust."""
    try:
        parts = StateProof.FromString(proof)
        if sha256(sha256(b"autonet/state/1"), sha256(parts.rest), *parts.tables) != parse_hash(state_root):
            raise _invalid("is for another state root")
        state = StateSnapshot.FromString(parts.rest)
        if (state.process.kind, state.process.hash) != (ACCOUNT_KIND, account_hash(network_id, owner)):
            raise _invalid("is for another account")
        return int(AccountState.FromString(state.domain).balance or 0)
    except DecodeError:
        raise _invalid("is malformed") from None


def _invalid(cause: str) -> AutonetError:
    return AutonetError("DOES_NOT_HOLD", f"the proof {cause}; ask for another")
