"""Hashes and ids. An address or blob id is 64 hex digits, and a process id is "kind:hex"."""

import base64
import hashlib
import re

from .errors import AutonetError

ACCOUNT_KIND = 2
PROGRAM_KIND = 10
PROGRAM_PREFIX = base64.urlsafe_b64decode("prog")
# A receipt omits the outbox index of a created process. The search for it ends here, far beyond any real outbox.
MAX_OUTBOX = 1 << 16


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def parse_hash(text: str) -> bytes:
    if not re.fullmatch(r"[0-9a-fA-F]{64}", text):
        raise AutonetError("ID_INVALID", f"{text!r} is not an id or address; give all 64 hex digits")
    return bytes.fromhex(text)


def account_hash(network: str, owner: str) -> bytes:
    return owned_hash(ACCOUNT_KIND, network, parse_hash(owner))


def owned_hash(kind: int, network: str, owner: bytes) -> bytes:
    tag = sha256(b"autonet/process/owned/1")
    return _marked(kind, sha256(tag, kind.to_bytes(32), parse_hash(network), owner))


def is_created(kind: int, child: bytes, parent: bytes, slot: int) -> bool:
    """Whether the parent's entry at this slot can have created the child."""
    if kind < 0 or slot < 0:
        return False
    start = sha256(b"autonet/process/created/1") + kind.to_bytes(32) + parent + slot.to_bytes(32)
    return any(_marked(kind, sha256(start, index.to_bytes(32))) == child for index in range(MAX_OUTBOX))


def _marked(kind: int, digest: bytes) -> bytes:
    return PROGRAM_PREFIX + digest[len(PROGRAM_PREFIX) :] if kind == PROGRAM_KIND else digest


def with_kind(kind: str, process: str) -> str:
    """Completes an id whose "kind:" may be left out."""
    return f"{kind}:{parse_hash(process.removeprefix(kind + ':')).hex()}"
