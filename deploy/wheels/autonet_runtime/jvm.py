"""The installed Java runtime and jars."""

import fnmatch
import json
import os
import sys
from collections.abc import Sequence
from pathlib import Path

from . import HOME, LaunchError
from .options import Options

if sys.platform == "win32":
    from .windows import java_path
else:
    java_path = os.fspath

BOOT_JARS = ["bcprov-", "bcutil-", "bcpkix-"]


class Jvm:
    """The JVM for one command, or for none. Raises LaunchError unless all wheels of one build are installed."""

    def __init__(self, words: Sequence[str] | None) -> None:
        self._build = json.loads((HOME / "build.json").read_bytes())
        # The wheels do not require each other, because pip would look for a missing one on an index.
        for name, version in self._build["wheels"].items():
            if not (HOME.parent / f"{name}-{version}.dist-info").is_dir():
                raise LaunchError(
                    f"INSTALL_INCOMPLETE: the wheel {name}-{version} is not installed; "
                    "install all wheels of one folder with pip install DIR/*.whl"
                )
        self.options = Options(HOME / "jvm-options", words, self._build["java"], os.environ)
        if self.options.chains_signals:
            self._preload(HOME / "jre" / "lib" / "libjsig.so")

    def _preload(self, library: Path) -> None:
        if library.is_file():
            # LD_PRELOAD cannot quote its separators. Java finds a bare name in its own lib folder.
            name = library.name if {" ", ":"} & set(str(library)) else str(library)
            others = self.options.environment.get("LD_PRELOAD")
            self.options.environment["LD_PRELOAD"] = f"{name}:{others}" if others else name

    def command(self, more_jars: Sequence[Path] = ()) -> list[str]:
        """Everything before the main class. More folders come last, so that the class archive still fits."""
        home = java_path(HOME)
        lib = os.path.join(home, "lib")
        jars = os.listdir(lib)

        def named(names: list[str]) -> list[str]:
            return [os.path.join(lib, jar) for name in names for jar in fnmatch.filter(jars, name + "*.jar")]

        command = [os.path.join(home, "jre", "bin", "java.exe" if os.name == "nt" else "java")]
        command += ["@" + os.path.join(home, "jvm-options", name) for name in self.options.files]
        # A linked runtime has no libraries for windows and fonts.
        command += [*self.options.flags, "-Djava.awt.headless=true"]
        if self._build["bootClassPath"]:
            command.append("-Xbootclasspath/a:" + os.pathsep.join(named(BOOT_JARS)))
        folders = [os.path.join(folder, "*") for folder in (lib, *map(java_path, more_jars))]
        return [*command, "-cp", os.pathsep.join(named(self.options.first_jars) + folders)]
