"""Reduces jars to the native libraries of one platform."""

import io
import lzma
import os
import re
import shutil
import subprocess
from collections.abc import Mapping
from pathlib import Path
from zipfile import ZipFile, ZipInfo

from steps import CHECKOUT, cached, files_in, run, warn

NATIVE = re.compile(r"\.(so(\.\d+)*|dll|dylib|jnilib|a)$")

# How the libraries spell each platform, in "JAR/ENTRY".
SPELLINGS = {
    "linux-x86_64": r"linux[-_/](x86[-_]64|amd64)|x86_64-linux|linux64\.so|epoll_x86_64",
    "linux-aarch64": r"linux[-_/]aarch_?64|aarch64-linux|epoll_aarch_64",
    "windows-x86_64": r"\bwin(32)?[-/](x86[-_]64|amd64)|windows[-_]x86_64|x86_64-windows|win64",
    "macos-x86_64": r"(darwin|osx|macos)[-_/]x86[-_]64|x86_64-macos|jni/darwin/",
    "macos-aarch64": r"(darwin|osx|macos)[-_/](aarch_?64|arm64)|aarch64-macos|jni/darwin/",
}

ZIG_MISSING = 3


def natives(jar: Path) -> list[str]:
    with ZipFile(jar) as entries:
        return list(filter(NATIVE.search, entries.namelist()))


def fits(jar: Path, entry: str, platform: str) -> bool:
    name = f"{jar.name}/{entry}".lower()
    return bool(re.search(SPELLINGS[platform], name)) and not re.search(r"musl|/cu\d+/", name)


def for_platform(jar: Path, platform: str, added: Mapping[str, Path]) -> bytes:
    """The jar's entries are not compressed: the wheel compresses them better as a whole, and they load faster."""
    result = io.BytesIO()
    with ZipFile(jar) as source, ZipFile(result, "w") as target:
        for name in source.namelist():
            if name not in added and (not NATIVE.search(name) or fits(jar, name, platform)):
                target.writestr(ZipInfo(name), source.read(name))
        for name, file in added.items():
            target.writestr(ZipInfo(name), file.read_bytes())
    return result.getvalue()


def complete(jar: Path, platform: str) -> Path:
    """Replaces the RocksDB for Linux, which the launcher may have chosen, if the platform is another."""
    if not jar.match("rocksdbjni-*-linux64.jar") or any(fits(jar, name, platform) for name in natives(jar)):
        return jar

    def fetch(folder: Path) -> None:
        goal = ["dependency:copy-dependencies", "-DincludeArtifactIds=rocksdbjni", f"-DoutputDirectory={folder}"]
        run("mvn", "-B", "-q", "-f", CHECKOUT / "pom.xml", "-Dautonet.quick", *goal)

    return files_in(cached("rocksdb", [jar.name], fetch))[0]


def with_xz(jar: Path) -> Path:
    """PyTorch's libraries fit a wheel only as xz files. The class PackedTorch unpacks them."""

    def repack(folder: Path) -> None:
        with ZipFile(jar) as source, ZipFile(folder / jar.name, "w") as target:
            for name in source.namelist():
                if NATIVE.search(name):
                    with target.open(ZipInfo(name + ".xz"), "w") as entry, lzma.open(entry, "w", preset=1) as packed:
                        shutil.copyfileobj(source.open(name), packed)
                else:
                    target.writestr(ZipInfo(name), source.read(name))

    return cached("pytorch-xz", [jar], repack) / jar.name


def kernels(platform: str) -> dict[str, Path]:
    """The cross-compiled kernels by their name in the jar. As in copy-jars, only a named platform is required."""
    named = os.environ.get("AUTONET_KERNEL_PLATFORMS")
    sources = CHECKOUT / "src/main/c"
    if platform in (["linux-x86_64", "linux-aarch64", "windows-x86_64"] if named is None else named.split()):
        inputs: list[str | Path] = [os.environ.get("KERNEL_CFLAGS", ""), *files_in(sources)]
        try:
            folder = cached(f"kernels-{platform}", inputs, lambda out: run(sources / "build", out, platform))
            return {file.relative_to(folder).as_posix(): file for file in files_in(folder)}
        except subprocess.CalledProcessError as error:
            if named or error.returncode != ZIG_MISSING:
                raise
    warn(f"no native kernels were cross-compiled for {platform}; unless the checkout has them, Java kernels will run")
    return {}
