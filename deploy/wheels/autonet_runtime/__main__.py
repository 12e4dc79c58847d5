"""Starts the program, as the script autonet does in a checkout."""

import locale
import os
import shutil
import signal
import sys
from contextlib import suppress
from pathlib import Path

from . import HOME, LaunchError, script
from .archive import ClassArchive
from .jvm import Jvm

MAIN = "computer.autonet.app.Main"


def main() -> int:
    try:
        return _run(sys.argv[1:])
    except LaunchError as error:
        print(error, file=sys.stderr)
    except OSError as error:
        print(
            f"PROGRAM_FAILED: Java cannot start ({error}); install into a folder that may run programs", file=sys.stderr
        )
    return 2


def _run(words: list[str]) -> int:
    _allow_all_file_names()
    jvm = Jvm(words)
    if jvm.options.low_priority:
        _lower_priority()
    command = jvm.command(_more_jars())
    properties = {"autonet.home": str(HOME), "autonet.command": _called()}
    with suppress(RuntimeError):  # The user may have no home.
        properties["user.home"] = str(Path.home())
    if sys.platform == "win32":
        from . import windows

        with windows.console() as has_escapes:
            command += _terminal_flags() if has_escapes else []
            return windows.run(command, properties, [MAIN, *words], jvm.options.environment)
    archive = ClassArchive()
    command += archive.flags()
    archive.request()
    command += [*_terminal_flags(), *(f"-D{name}={value}" for name, value in properties.items()), MAIN, *words]
    # Python ignores these, and the program would inherit that.
    for number in (signal.SIGPIPE, signal.SIGXFSZ):
        signal.signal(number, signal.SIG_DFL)
    os.execve(command[0], command, jvm.options.environment)


def _lower_priority() -> None:
    if sys.platform == "win32":
        from . import windows

        windows.lower_priority()
    else:
        os.nice(19)


def _allow_all_file_names() -> None:
    """In the C locale, which also replaces a missing one, Java can name only files in ASCII."""
    if sys.platform == "linux":
        with suppress(locale.Error):
            locale.setlocale(locale.LC_ALL, "")
            if locale.nl_langinfo(locale.CODESET) != "ANSI_X3.4-1968":
                return
        os.environ["LC_ALL"] = "C.UTF-8"


def _more_jars() -> list[Path]:
    """The folders of PyTorch and of plugins."""
    folders = [HOME / "pytorch"] if (HOME / "pytorch").is_dir() else []
    if plugins := os.environ.get("AUTONET_PLUGINS"):
        folder = Path(plugins).absolute()
        if not folder.is_dir() or os.pathsep in str(folder):
            raise LaunchError(
                f"PLUGINS_UNUSABLE: AUTONET_PLUGINS is {plugins}; "
                f"name one folder of jars without '{os.pathsep}' in its path, or unset it"
            )
        folders.append(folder)
    return folders


def _called() -> str:
    """The name for suggested commands: the short one if PATH leads here."""
    own = os.path.abspath(sys.argv[0]) if __name__ != "__main__" else script() or "autonet"
    found = shutil.which("autonet")
    return "autonet" if found and Path(found).resolve().parent == Path(own).resolve().parent else own


def _terminal_flags() -> list[str]:
    if not os.isatty(1):
        return []
    columns = shutil.get_terminal_size().columns
    stderr = ["-Dautonet.terminal.stderr=true"] if os.isatty(2) else []
    return ["-Dautonet.terminal=true", *stderr, f"-Dautonet.columns={columns if columns > 20 else 80}"]


if __name__ == "__main__":
    sys.exit(main())
