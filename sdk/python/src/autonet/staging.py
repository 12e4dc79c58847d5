"""Private temporary files for one run of the program."""

import os
import tempfile
from collections.abc import Iterable
from contextlib import ExitStack
from functools import cached_property
from pathlib import Path

# The launcher is a shell script, which uses the descriptors below this one.
FIRST_DESCRIPTOR = 10


class Staging(ExitStack):
    """A folder that only this user can read, and that is removed on exit."""

    def __init__(self) -> None:
        super().__init__()
        self.descriptors: list[int] = []

    @cached_property
    def folder(self) -> Path:
        return Path(self.enter_context(tempfile.TemporaryDirectory(prefix="autonet-")))

    def write(self, name: str, lines: Iterable[str]) -> str:
        """Returns a path that only a child with self.descriptors can open.

        It links to an unnamed file, so no copy of the data stays behind even if Python is killed.
        """
        import fcntl  # Not at the top: Windows lacks it, and can still use the rest of the package.

        with tempfile.TemporaryFile("w", encoding="ascii") as file:
            file.writelines(lines)
            descriptor = fcntl.fcntl(file, fcntl.F_DUPFD_CLOEXEC, FIRST_DESCRIPTOR)
            self.callback(os.close, descriptor)
        self.descriptors.append(descriptor)
        link = self.folder / name
        link.symlink_to(f"/proc/self/fd/{descriptor}")
        return str(link)

    def shorten(self, message: str) -> str:
        """Removes the folder from the paths in a message."""
        return message.replace(f"{self.folder}/", "") if self.descriptors else message
