"""Links a small Java runtime from a JDK of any supported platform."""

import os
import re
import struct
from pathlib import Path

from native_jars import SPELLINGS
from steps import CHECKOUT, BuildError, cached, files_in, run, warn

# java.desktop is there to decode images. Its windows, fonts and sound would need the libraries of a desktop.
DESKTOP_LIBRARIES = ("atk-wrapper", "awt_xawt", "jawt", "splashscreen", "fontmanager", "freetype", "jsound")

# A manylinux wheel may rely on these.
SYSTEM_LIBRARY = re.compile(r"ld-linux.*|lib(c|m|dl|rt|pthread|z|gcc_s|stdc\+\+)\.so\.\d")

# The tokenizer needs glibc 2.34.
MIN_GLIBC_MINOR = 34

TAGS = {"windows-x86_64": "win_amd64", "macos-x86_64": "macosx_11_0_x86_64", "macos-aarch64": "macosx_11_0_arm64"}

SHT_DYNAMIC = 6
DT_NEEDED = 1


class Jdk:
    """An unpacked JDK, as its file `release` describes it."""

    def __init__(self, folder: Path) -> None:
        self.home = (folder / "Contents/Home" if (folder / "Contents/Home").is_dir() else folder).absolute()
        if not (self.home / "release").is_file():
            raise BuildError(f"JDK_UNUSABLE: {folder} has no file 'release'; name the folder of an unpacked JDK")
        release = dict(re.findall(r'(\w+)="(.*)"', (self.home / "release").read_text(errors="replace")))
        self.feature = int(re.split(r"\D", release.get("JAVA_VERSION", ""))[0] or 0)
        # Oracle's JDK takes no provider of ciphers from the boot class path.
        self.allows_boot_providers = "Oracle" not in release.get("IMPLEMENTOR", "Oracle")
        platform = (
            f"{release.get('OS_NAME')}-{release.get('OS_ARCH')}{'-musl' if release.get('LIBC') == 'musl' else ''}"
        )
        self.platform = platform.lower().replace("darwin", "macos").replace("amd64", "x86_64")

    @staticmethod
    def of_this_machine() -> "Jdk":
        if home := os.environ.get("JAVA_HOME"):
            return Jdk(Path(home))
        return Jdk(Path(re.findall(r"java\.home = (.*)", run("java", "-XshowSettings:properties", "-version"))[0]))

    def link(self, host: "Jdk") -> Path:
        """The runtime's folder. The jlink of `host` links a JDK that cannot run here."""
        self._check(host)
        runs_here = self.platform == host.platform
        modules = [*(CHECKOUT / "deploy/java-modules").read_text().split(), "java.desktop", "jdk.charsets"]
        if self.platform.startswith("windows"):
            modules.append("jdk.crypto.mscapi")

        def fill(folder: Path) -> None:
            jlink = [f"{self.home}/bin/jlink"] if runs_here else [f"{host.home}/bin/jlink", "-p", f"{self.home}/jmods"]
            jlink += ["-J-XX:+UseSerialGC", "-J-XX:TieredStopAtLevel=1", "--add-modules", ",".join(modules)]
            run(
                *jlink,
                "--strip-java-debug-attributes",
                "--no-header-files",
                "--no-man-pages",
                "--output",
                folder / "jre",
            )
            for name in DESKTOP_LIBRARIES:
                (folder / f"jre/lib/lib{name}.so").unlink(missing_ok=True)

        # A packaged JDK links to the system's CAs, which change without a new release.
        authorities = [file for file in self.home.glob("lib/security/cacerts") if file.is_file()]
        inputs: list[str | Path] = [self.home / "release", *authorities, Path(__file__), host.platform, *modules]
        return cached(f"jlink-{self.platform}", inputs, fill) / "jre"

    def _check(self, host: "Jdk") -> None:
        if self.feature < 17:
            raise BuildError(f"JAVA_TOO_OLD: {self.home} is older than Java 17; name a newer JDK")
        if self.platform not in SPELLINGS:
            raise BuildError(f"JDK_UNUSABLE: {self.home} is for {self.platform}; name one for {', '.join(SPELLINGS)}")
        if self.platform == host.platform:
            if not (self.home / "bin/jlink").is_file():
                raise BuildError(f"JDK_UNUSABLE: {self.home} has no jlink; name a whole JDK")
        elif not (self.home / "jmods").is_dir():
            raise BuildError(f"JMODS_MISSING: {self.home} has no folder jmods; unpack its vendor's JMOD files there")
        elif self.feature != host.feature:
            raise BuildError(
                f"JDK_UNUSABLE: jlink {host.feature} cannot link Java {self.feature}; "
                f"set JAVA_HOME to a JDK {self.feature} for this machine"
            )

    def wheel_tag(self, runtime: Path) -> str:
        """On Linux the tag states what the runtime needs from the system."""
        if self.platform in TAGS:
            return TAGS[self.platform]
        machine = self.platform.removeprefix("linux-")
        libraries = {file.name: file.read_bytes() for file in files_in(runtime) if file.suffix == ".so"}
        needed = {name for library in libraries.values() for name in _needed(library)} - libraries.keys()
        if unusual := sorted(name for name in needed if not SYSTEM_LIBRARY.fullmatch(name)):
            warn(
                f"this JDK uses {' and '.join(unusual)}, which other machines may lack; "
                "for portable wheels, name a self-contained JDK such as Temurin with --jdk"
            )
            return f"linux_{machine}"
        minors = [int(minor) for library in libraries.values() for minor in re.findall(rb"GLIBC_2\.(\d+)", library)]
        return f"manylinux_2_{max([MIN_GLIBC_MINOR, *minors])}_{machine}"


def _needed(elf: bytes) -> list[str]:
    """The libraries that a 64-bit little-endian ELF file is linked with."""
    table, entry_size, count = struct.unpack_from("<40xQ10xHH", elf)
    sections = [struct.unpack_from("<4xI16xQQI", elf, table + index * entry_size) for index in range(count)]
    starts = [
        sections[strings][1] + value
        for kind, offset, size, strings in sections
        if kind == SHT_DYNAMIC
        for tag, value in struct.iter_unpack("<qQ", elf[offset : offset + size])
        if tag == DT_NEEDED
    ]
    return [elf[start : elf.index(0, start)].decode() for start in starts]
