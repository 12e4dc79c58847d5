"""Signs ANS-104 data items (docs/spec/message.md)."""

from collections.abc import Sequence
from hashlib import sha384

from .errors import AutonetError
from .ids import sha256
from .keys import Key

Tags = Sequence[tuple[str, str]]

ED25519 = 2


def deep_hash(value: bytes | list[bytes]) -> bytes:
    if isinstance(value, bytes):
        return sha384(sha384(b"blob%d" % len(value)).digest() + sha384(value).digest()).digest()
    digest = sha384(b"list%d" % len(value)).digest()
    for part in value:
        digest = sha384(digest + deep_hash(part)).digest()
    return digest


def _avro_length(length: int) -> bytes:
    rest, out = length << 1, bytearray()
    while rest > 0x7F:
        out.append(rest & 0x7F | 0x80)
        rest >>= 7
    return bytes([*out, rest])


def encode_tags(tags: Tags) -> bytes:
    if not tags:
        return b""
    texts = [text.encode() for tag in tags for text in tag]
    return _avro_length(len(tags)) + b"".join(_avro_length(len(text)) + text for text in texts) + b"\0"


def _optional(field: bytes) -> bytes:
    if len(field) not in (0, 32):
        raise AutonetError("ID_INVALID", f"a target or anchor has {len(field)} bytes; give 32 or none")
    return bytes([bool(field)]) + field


def sign_item(key: Key, data: bytes, tags: Tags = (), target: bytes = b"", anchor: bytes = b"") -> bytes:
    encoded = encode_tags(tags)
    digest = deep_hash([b"dataitem", b"1", b"%d" % ED25519, key.public_key, target, anchor, encoded, data])
    header = ED25519.to_bytes(2, "little") + key.sign(digest) + key.public_key + _optional(target) + _optional(anchor)
    return header + len(tags).to_bytes(8, "little") + len(encoded).to_bytes(8, "little") + encoded + data


def item_id(item: bytes) -> bytes:
    """The id of an item that sign_item returned."""
    return sha256(item[2:66])
