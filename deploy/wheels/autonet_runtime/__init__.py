"""The autonet command of the wheels. They install the jars and a Java runtime into this package's folder."""

import os
from functools import cache
from pathlib import Path

HOME = Path(__file__).absolute().parent


class LaunchError(Exception):
    """The program cannot be started. The text is "CODE: cause; remedy"."""


@cache
def script() -> str | None:
    """The path of the installed command, which need not be on PATH."""
    from importlib.metadata import distributions  # Too slow to import for every command.

    name = "autonet.exe" if os.name == "nt" else "autonet"
    # pip install --target records a wrong path.
    paths = [str(HOME.parent / "bin" / name)]
    for wheel in distributions(name="autonet-program", path=[str(HOME.parent)]):
        paths += [str(file.locate()) for file in wheel.files or [] if file.name == name]
    return next((os.path.realpath(path) for path in paths if os.path.isfile(path)), None)
