"""Downloads published models."""

import io
import sys
from array import array
from collections.abc import Sequence
from dataclasses import dataclass

from .client import Client
from .errors import AutonetError
from .v1.gateway_pb2 import Model

PARAMETERS_HEADER = b"ATNP\1\0\0\0"

# The sizes of a schema's parts by their tag. A table's categories follow its part.
SCHEMA_BYTES = {b"F": 4, b"P": 12, b"T": 8, b"C": 4, b"R": 16, b"N": 0, b"U": 0}


@dataclass(frozen=True, repr=False)
class DownloadedModel:
    """The trained parameters as one float32 vector, and the frozen weights and preprocessing files by name."""

    info: Model
    parameters: Sequence[float]
    files: dict[str, bytes]


def download(client: Client, model: Model) -> DownloadedModel:
    encoded = client.get_blob(model.id.hex())
    if not encoded.startswith(PARAMETERS_HEADER) or len(encoded) != 12 + 4 * int.from_bytes(encoded[8:12], "little"):
        raise _unusable()
    parameters = array("f", encoded[12:])
    if sys.byteorder == "big":
        parameters.byteswap()
    blobs = _manifest_blobs(model.recipe.manifest.content) if model.recipe.HasField("manifest") else []
    return DownloadedModel(model, parameters, {name: client.get_blob(blob, size) for name, blob, size in blobs})


def _manifest_blobs(manifest: bytes) -> list[tuple[str, str, int]]:
    """A manifest holds a magic number, family, input and target schema, settings, and two lists of blobs."""
    source = io.BytesIO(manifest)

    def take(size: int) -> bytes:
        if len(part := source.read(size)) != size:
            raise _unusable()
        return part

    def count() -> int:
        return int.from_bytes(take(2))

    def text() -> str:
        return take(count()).decode(errors="replace")

    take(4)
    text()
    for _ in range(2):
        if (tag := take(1)) not in SCHEMA_BYTES:
            raise _unusable()
        take(SCHEMA_BYTES[tag])
        take(4 * count() if tag == b"F" else 0)
    for _ in range(2 * count()):
        text()
    return [(text(), take(32).hex(), int.from_bytes(take(4))) for _ in range(2) for _ in range(count())]


def _unusable() -> AutonetError:
    return AutonetError("MODEL_UNUSABLE", "the model has an unknown format; upgrade the SDK")
