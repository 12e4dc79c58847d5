"""One call to the running program: its files, progress, result and cancellation."""

import base64
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from queue import Empty

from .connection import FLAG, Event, acquire
from .errors import AutonetError, parse_error, warn
from .progress import Listener, Progress

CHUNK_BYTES = 1 << 20

# Time for a cancelled training to close its journal.
STOP_SECONDS = 30

# On Windows, Ctrl-C is noticed only between two waits.
WAIT_SECONDS = 0.2

OUT_OF_MEMORY = 3

# Prefixes of the JVM's own lines, which look like error codes.
JVM_PREFIXES = ("WARNING:", "NOTE:", "SLF4J")

# After these, a class of the JVM may be unusable for good.
FATAL_CODES = ("INTERNAL", "LIBRARY_UNUSABLE")


class Call:
    """Listeners and warnings run on the calling thread."""

    def __init__(self, program: str, flags: list[str], progress: Listener) -> None:
        self._progress = progress
        self._written: dict[str, list[str]] = {"out": [], "err": [], "result": []}
        self._ended = False
        self._started = False
        self._connection, self._id = acquire(program, flags)
        self._events = self._connection.calls[self._id]

    def send(self, kind: str, **fields: object) -> None:
        self._started |= kind == "run"
        self._connection.send({"id": self._id, "type": kind, **fields})

    def ask(self, kind: str, **fields: object) -> str:
        self.send(kind, **fields)
        return self.receive()[1]

    def open(self) -> bool:
        """False if the program has died since an earlier call."""
        reused = self._connection.answered
        try:
            self.ask("open")
        except AutonetError:
            if reused and self._ended:
                return False
            raise
        return True

    def upload(self, name: str, parts: Iterable[bytes]) -> None:
        for chunk in _chunks(parts):
            self.ask("file", name=name, data=base64.b64encode(chunk).decode())

    def receive(self) -> Event:
        """Relays progress until the program answers, and raises its error."""
        while True:
            try:
                event = self._events.get(timeout=WAIT_SECONDS)
            except Empty:
                continue
            self._ended = event[0] in ("end", "exit")
            match event:
                case ("out" | "err" | "result" as stream, text):
                    self._written[stream].append(text)
                case ("line", text):
                    self._progress(Progress("line", text))
                case ("status" | "log", text):  # The log has the launcher's build of a checkout.
                    self._progress(Progress("status", text))
                case ("warning", text):
                    self._progress(Progress("status", ""))
                    warn(text)
                case ("refused", text):
                    raise parse_error(text, "PROGRAM_FAILED")
                case ("exit", status):
                    raise self._failure(int(status), list(self._connection.log))
                case ("end", status) if status != "0":
                    raise self._failure(int(status), self.text("err").replace("\r\n", "\n").split("\n"))
                case _:
                    return event

    def text(self, stream: str) -> str:
        """All that the command wrote to out, err or its result file. A surrogate pair may be split between two events."""
        text = "".join(self._written[stream])
        return text if text.isascii() else text.encode("utf-16", "surrogatepass").decode("utf-16", "replace")

    def close(self) -> None:
        """Cancels the call if it has not ended."""
        try:
            if not self._ended:
                self.send("cancel")
                if self._started:
                    self._await_end()
        finally:
            self._connection.release(self._id)

    def _await_end(self) -> None:
        """A timeout or a second Ctrl-C kills the program, which a journal also survives."""
        deadline = time.monotonic() + STOP_SECONDS
        try:
            while not self._ended and time.monotonic() < deadline:
                with suppress(Empty):
                    self._ended = self._events.get(timeout=WAIT_SECONDS)[0] in ("end", "exit")
        finally:
            if not self._ended:
                self._connection.kill()

    def _failure(self, status: int, lines: Sequence[str]) -> AutonetError:
        program = self._connection.launch.line[0]
        if status == OUT_OF_MEMORY:
            return AutonetError("OUT_OF_MEMORY", "the program ran out of memory; set AUTONET_HEAP, for example to 4g")
        if status < 0 or status > 128:
            return AutonetError("INTERRUPTED", "the program was stopped by a signal; repeat the call to continue")
        output = "\n".join(lines)
        for line in reversed(lines):
            if not line.startswith(JVM_PREFIXES) and (error := parse_error(line, "")).code:
                if error.code == "USAGE" and FLAG in line and not self._connection.answered:
                    return AutonetError(
                        "PROGRAM_OUTDATED",
                        f"{program} is older than this package; upgrade it, or install the package of its release",
                    )
                if error.code in FATAL_CODES:
                    error.add_note(output)
                    self._connection.retire()
                return error
        return AutonetError("PROGRAM_FAILED", f"{program} ended with status {status}; it printed:\n{output}")


@contextmanager
def opened(program: str, flags: list[str], progress: Listener) -> Iterator[Call]:
    """A call that a living program has accepted. A program that fails at its start is not tried again."""
    try:
        while True:
            with closing(Call(program, flags, progress)) as call:
                if call.open():
                    yield call
                    return
    finally:
        progress(Progress("status", ""))


def _chunks(parts: Iterable[bytes]) -> Iterator[bytearray]:
    """At least one, so that an empty file exists."""
    pending = bytearray()
    for part in parts:
        pending += part
        while len(pending) > CHUNK_BYTES:
            yield pending[:CHUNK_BYTES]
            del pending[:CHUNK_BYTES]
    yield pending
