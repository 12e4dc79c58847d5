"""Writes the wheel format (PEP 427), with fixed dates."""

import base64
import csv
import hashlib
import io
import os
import stat
from collections.abc import Mapping
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from steps import BuildError

# The default limit of PyPI and of GitHub's repositories.
MAX_BYTES = 100_000_000

Files = Mapping[str, bytes | Path]


def write_wheel(folder: Path, name: str, version: str, platform: str, files: Files, metadata: Files) -> None:
    """The files of `metadata` go to the dist-info folder. An executable file stays executable."""
    tag, info = f"py3-none-{platform}", f"{name}-{version}.dist-info"
    # All wheels share one package, so none may go to a separate platlib folder.
    description = f"Wheel-Version: 1.0\nGenerator: autonet\nRoot-Is-Purelib: true\nTag: {tag}\n".encode()
    entries = {**files, **{f"{info}/{key}": value for key, value in metadata.items()}, f"{info}/WHEEL": description}
    record = io.StringIO()
    rows = csv.writer(record, lineterminator="\n")
    path = folder / f"{name}-{version}-{tag}.whl"
    with ZipFile(path, "w") as wheel:
        for entry, source in entries.items():
            data = source.read_bytes() if isinstance(source, Path) else source
            _add(wheel, entry, data, isinstance(source, Path) and os.access(source, os.X_OK))
            digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).rstrip(b"=").decode()
            rows.writerow([entry, f"sha256={digest}", len(data)])
        rows.writerow([f"{info}/RECORD", "", ""])
        _add(wheel, f"{info}/RECORD", record.getvalue().encode(), False)
    if (size := path.stat().st_size) >= MAX_BYTES:
        raise BuildError(f"WHEEL_TOO_LARGE: {path.name} has {size:,} bytes, limit {MAX_BYTES:,}; move jars to another")


def _add(wheel: ZipFile, name: str, data: bytes, executable: bool) -> None:
    entry = ZipInfo(name)
    entry.external_attr = (stat.S_IFREG | (0o755 if executable else 0o644)) << 16
    wheel.writestr(entry, data, ZIP_DEFLATED)
