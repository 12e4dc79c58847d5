"""Hashes and ids. An address or blob id is 64 hex digits, and a process id is "kind:hex"."""

import hashlib
import re

from .errors import AutonetError

ACCOUNT_KIND = 2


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
    return sha256(tag, kind.to_bytes(32), parse_hash(network), owner)


def with_kind(kind: str, process: str) -> str:
    """Completes an id whose "kind:" may be left out."""
    return f"{kind}:{parse_hash(process.removeprefix(kind + ':')).hex()}"
