"""Runs the tools of a build, and caches the results by the content of their inputs."""

import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]

# Results kept for each step.
KEPT = 3


class BuildError(Exception):
    """The text is "CODE: cause; remedy"."""


def warn(text: str) -> None:
    print(f"warning: {text}", file=sys.stderr)


def run(*command: str | Path) -> str:
    """Returns both output streams."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace", check=True)
    return done.stdout


def files_in(folder: Path) -> list[Path]:
    return sorted(file for file in folder.rglob("*") if file.is_file() and "__pycache__" not in file.parts)


def fingerprint(inputs: Iterable[str | Path]) -> str:
    """A short hash of texts, and of files' names and bytes."""
    digest = hashlib.sha256()
    for each in inputs:
        if isinstance(each, Path):
            with each.open("rb") as file:
                each = each.name + hashlib.file_digest(file, "sha256").hexdigest()
        digest.update(os.fsencode(each) + b"\0")
    return digest.hexdigest()[:12]


def cached(step: str, inputs: Iterable[str | Path], fill: Callable[[Path], object]) -> Path:
    """The folder that `fill` has written for these inputs, now or earlier. Its name is their fingerprint."""
    results = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "autonet/wheels", step).absolute()
    result = results / fingerprint(inputs)
    if not result.is_dir():
        print(f"building {step}", file=sys.stderr)
        results.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=results, prefix=".") as scratch:
            folder = Path(scratch, result.name)
            folder.mkdir()
            fill(folder)
            if not result.is_dir():  # Another build may have been faster.
                folder.rename(result)
    os.utime(result)
    for old in sorted(results.glob("[!.]*"), key=os.path.getmtime)[:-KEPT]:
        shutil.rmtree(old, ignore_errors=True)
    return result
