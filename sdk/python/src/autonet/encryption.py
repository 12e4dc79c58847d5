"""Encrypts one market request to its provider (docs/spec/market.md)."""

from enum import IntEnum
from hashlib import sha3_256

from cryptography.hazmat.primitives.asymmetric.mlkem import MLKEM768PublicKey
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from .ids import sha256

XWING_LABEL = b"\\.//^\\"

# Safe because each key encrypts one plaintext.
NONCE = bytes(12)


class Part(IntEnum):
    INPUT = 0
    OUTPUT = 1
    REASON = 2


class SealedRequest:
    """An input, encrypted under a fresh X-Wing secret, which also opens the reply."""

    def __init__(self, provider_key: bytes, tab: int, plaintext: bytes) -> None:
        lattice_key, curve_key = provider_key[:-32], provider_key[-32:]
        lattice_secret, ciphertext = MLKEM768PublicKey.from_public_bytes(lattice_key).encapsulate()
        ephemeral = X25519PrivateKey.generate()
        point = ephemeral.public_key().public_bytes_raw()
        curve_secret = ephemeral.exchange(X25519PublicKey.from_public_bytes(curve_key))
        secret = sha3_256(lattice_secret + curve_secret + point + curve_key + XWING_LABEL).digest()
        self.envelope = ciphertext + point
        self.salt = sha256(b"autonet/market/1", secret, tab.to_bytes(8))
        self.input = self._cipher(Part.INPUT).encrypt(NONCE, plaintext, None)

    def open(self, part: Part, ciphertext: bytes) -> bytes:
        return self._cipher(part).decrypt(NONCE, ciphertext, None)

    def _cipher(self, part: Part) -> AESGCM:
        return AESGCM(HKDF(SHA256(), 32, None, b"autonet/seal/1").derive(sha256(self.salt, bytes([part]))))
