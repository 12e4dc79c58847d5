"""The class archive (CDS), which shortens the JVM's start. A background job writes it after the first command.

Windows gets none, because the job could only be tried under Wine, where it ran for minutes without finishing.
"""

import hashlib
import os
import re
import shutil
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

from . import HOME
from .jvm import Jvm

WARMUP = "computer.autonet.app.CdsWarmup"

# A command that runs for longer is not waited for.
WAIT_SECONDS = 60

# A job that has left no archive after this long was killed or has failed, and is tried again.
RETRY_SECONDS = 3600

# These lambdas would keep picocli out of the archive, and crash JDK 17.
UNFIT_LAMBDAS = rb"(?m)^@lambda-proxy .*(picocli|corretto).*\n"


class ClassArchive:
    """One folder in the user's cache for each installation. Without a usable cache, commands only start slower."""

    def __init__(self) -> None:
        self._folder: Path | None = None
        if os.environ.get("AUTONET_CLASS_ARCHIVE") != "off":
            with suppress(RuntimeError, OSError):
                self._folder = _cache() / "autonet" / "classes" / _key(HOME)

    def flags(self) -> list[str]:
        with suppress(OSError):
            if self._folder and (file := self._folder / "classes.jsa").is_file():
                return [f"-XX:SharedArchiveFile={file}"]
        return []

    def request(self) -> None:
        """Starts the job, unless the archive exists or another command has started it."""
        folder = self._folder
        with suppress(OSError):
            if not folder or (folder / "classes.jsa").exists():
                return
            if folder.exists() and folder.stat().st_mtime < time.time() - RETRY_SECONDS:
                shutil.rmtree(folder)
            folder.mkdir(mode=0o700, parents=True)
            (folder / "installation").write_bytes(os.fsencode(HOME))
            subprocess.Popen(
                [sys.executable, "-m", __name__, str(os.getpid())],
                cwd=folder,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL,
                start_new_session=True,
            )


def _cache() -> Path:
    named = os.environ.get("XDG_CACHE_HOME", "")
    return Path(named) if os.path.isabs(named) else Path.home() / ".cache"


def _key(home: Path) -> str:
    """The JVM accepts an archive only for files with the same paths and times."""
    files = [home / "jre/lib/modules", *(home / "lib").iterdir()]
    return hashlib.sha256(ascii([(str(file), file.stat().st_mtime_ns) for file in files]).encode()).hexdigest()[:16]


def delete_unused(archives: Path) -> None:
    """Deletes the archives of installations that were upgraded or removed."""
    for note in list(archives.glob("*/installation")):
        with suppress(OSError):
            home = Path(os.fsdecode(note.read_bytes()))
            if not (home / "jre/lib/modules").exists() or _key(home) != note.parent.name:
                shutil.rmtree(note.parent)


def _write(command_pid: int) -> None:
    """Runs in the archive's folder."""
    os.nice(19)
    deadline = time.monotonic() + WAIT_SECONDS
    while os.getppid() == command_pid and time.monotonic() < deadline:
        time.sleep(1)
    delete_unused(Path.cwd().parent)
    jvm = Jvm(None)
    # The rehearsal must not use the user's gateway, keys or certificates.
    environment = {name: value for name, value in jvm.options.environment.items() if not name.startswith("AUTONET_")}

    def java(*arguments: str) -> None:
        subprocess.run([*jvm.command(), *arguments], env=environment, check=True, timeout=RETRY_SECONDS / 2)

    classes = Path("classes.txt")
    java("-XX:TieredStopAtLevel=1", f"-XX:DumpLoadedClassList={classes}", WARMUP, "--train")
    classes.write_bytes(re.sub(UNFIT_LAMBDAS, b"", classes.read_bytes()))
    java("-Xshare:dump", f"-XX:SharedClassListFile={classes}", "-XX:SharedArchiveFile=new.jsa")
    classes.unlink()
    _publish("new.jsa", "classes.jsa")


def _publish(draft: str, name: str) -> None:
    """The JVM maps an archive unchecked, so a power cut must not leave half of one."""
    os.chmod(draft, 0o600)
    with open(draft, "r+b") as written:
        os.fsync(written)
    os.replace(draft, name)


if __name__ == "__main__":
    _write(int(sys.argv[1]))
