"""Reads ANS-104 data items and checks their signatures (docs/spec/message.md)."""

from dataclasses import dataclass
from hashlib import sha512
from io import BytesIO

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, mldsa, padding, rsa, utils
from cryptography.hazmat.primitives.hashes import SHA256

from .ans104 import ED25519, Tags, deep_hash
from .ids import sha256
from .keccak import keccak256

RSA = 1
ETHEREUM = 3
HYBRID = 0x8001
HYBRID_LABEL = b"COMPSIG-MLDSA65-Ed25519-SHA512"
SIGNATURE_AND_OWNER_SIZES = {RSA: (512, 512), ED25519: (64, 32), ETHEREUM: (65, 65), HYBRID: (3373, 1984)}


@dataclass(frozen=True)
class SignedItem:
    target: bytes
    tags: Tags
    data: bytes


def signed_by(signer: bytes, item: bytes) -> SignedItem | None:
    """The item's content, if it is well-formed and the identity with this address signed it."""
    reader = BytesIO(item)
    try:
        scheme = int.from_bytes(reader.read(2), "little")
        signature, owner = (reader.read(size) for size in SIGNATURE_AND_OWNER_SIZES[scheme])
        if sha256(owner) != signer:
            return None
        target, anchor = (reader.read(32 * reader.read(1)[0]) for _ in range(2))
        reader.read(8)  # This count of tags is not signed.
        tags = reader.read(int.from_bytes(reader.read(8), "little"))
        data = reader.read()
        digest = deep_hash([b"dataitem", b"1", b"%d" % scheme, owner, target, anchor, tags, data])
        _verify(scheme, owner, signature, digest)
        return SignedItem(target, _decode_tags(tags), data)
    except (InvalidSignature, LookupError, OverflowError, ValueError):
        return None


def _verify(scheme: int, owner: bytes, signature: bytes, digest: bytes) -> None:
    if scheme == ED25519:
        ed25519.Ed25519PublicKey.from_public_bytes(owner).verify(signature, digest)
    elif scheme == HYBRID:
        signed = b"CompositeAlgorithmSignatures2025" + HYBRID_LABEL + b"\0" + sha512(digest).digest()
        mldsa.MLDSA65PublicKey.from_public_bytes(owner[:-32]).verify(signature[:-64], signed, HYBRID_LABEL)
        _verify(ED25519, owner[-32:], signature[-64:], signed)
    elif scheme == RSA:
        pss = padding.PSS(padding.MGF1(SHA256()), padding.PSS.AUTO)
        rsa.RSAPublicNumbers(65537, int.from_bytes(owner)).public_key().verify(signature, digest, pss, SHA256())
    else:
        ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256K1(), owner).verify(
            utils.encode_dss_signature(int.from_bytes(signature[:32]), int.from_bytes(signature[32:64])),
            keccak256(b"\x19Ethereum Signed Message:\n48" + digest),
            ec.ECDSA(utils.Prehashed(SHA256())),  # SHA256 only states the digest's size.
        )


def _decode_tags(encoded: bytes) -> Tags:
    reader = BytesIO(encoded)

    def length() -> int:
        value = 0
        for shift in (0, 7, 14):
            byte = reader.read(1)[0]
            value |= (byte & 0x7F) << shift
            if byte < 0x80:
                return value >> 1
        raise ValueError("a tag is too long")

    def text() -> str:
        return reader.read(length()).decode()

    return [(text(), text()) for _ in range(length())] if encoded else []
