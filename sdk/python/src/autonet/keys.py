"""Signing keys."""

import os
from typing import Self

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, load_pem_private_key

from .errors import AutonetError
from .ids import sha256
from .v1.process_id_pb2 import ProcessId

SEED_SIZE = 32
MAX_FILE_BYTES = 16_384


class Key:
    """An Ed25519 identity."""

    def __init__(self, seed: bytes) -> None:
        if len(seed) != SEED_SIZE:
            raise AutonetError("KEY_INVALID", f"the seed has {len(seed)} bytes; give {SEED_SIZE}")
        self._private = Ed25519PrivateKey.from_private_bytes(seed)
        self.public_key = self._private.public_key().public_bytes_raw()
        self.address = sha256(self.public_key).hex()

    @classmethod
    def generate(cls) -> Self:
        return cls(os.urandom(SEED_SIZE))

    @classmethod
    def load(cls, path: str | os.PathLike[str]) -> Self:
        """Reads an unencrypted PEM file, or a raw 32-byte seed."""
        with open(path, "rb") as file:
            content = file.read(MAX_FILE_BYTES)
        if len(content) == SEED_SIZE:
            return cls(content)
        try:
            key = load_pem_private_key(content, None)
        except (ValueError, TypeError, UnsupportedAlgorithm):
            key = None
        if not isinstance(key, Ed25519PrivateKey) or content.count(b"BEGIN PRIVATE KEY") > 1:
            raise AutonetError("KEY_INVALID", f"{path} is not a key file; give one unencrypted Ed25519 key as PEM")
        return cls(key.private_bytes_raw())

    def save(self, path: str | os.PathLike[str]) -> None:
        """Creates an unencrypted PEM file that only its owner can read. It never overwrites one."""
        with open(path, "xb", opener=lambda name, flags: os.open(name, flags, 0o600)) as file:
            file.write(self._private.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
            file.flush()
            os.fsync(file.fileno())

    def sign(self, data: bytes) -> bytes:
        return self._private.sign(data)

    def salt(self, process: ProcessId, purpose: str) -> bytes:
        """Derives a secret for one purpose (MSG-15, with round 0)."""
        info = process.kind.to_bytes(4) + process.hash + bytes(8) + purpose.encode()
        return HKDF(SHA256(), 32, b"autonet/salt/1", info).derive(self._private.private_bytes_raw())
