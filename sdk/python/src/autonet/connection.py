"""Keeps one running autonet program for this process, and exchanges messages with it (CLI-22).

Only background threads touch the pipes, so Ctrl-C cannot cut a message in half.
"""

import itertools
import json
import os
import subprocess
import threading
from collections import deque
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from queue import Empty, SimpleQueue
from typing import IO

from .errors import AutonetError

FLAG = "--pipe=1"
IDLE_SECONDS = 300.0
ORPHAN_SECONDS = 35.0
MAX_MESSAGE_BYTES = 16 << 20
KEPT_ERROR_LINES = 500

# A type and a text. The connection adds "log" for the program's other output, and "exit" with its status.
Event = tuple[str, str]


@dataclass(frozen=True)
class Launch:
    """Everything that a running JVM cannot change. A call with other values needs a new one."""

    line: tuple[str, ...]
    directory: str
    # Tells a directory from a deleted one of the same name.
    inode: int
    environment: dict[str, str] = field(repr=False)


class Connection:
    """A running program. Its input is closed, which ends it, once it is retired and has no calls."""

    def __init__(self, launch: Launch) -> None:
        self.launch = launch
        self.answered = False
        self.retired = False
        self.log: deque[str] = deque(maxlen=KEPT_ERROR_LINES)
        self.calls: dict[int, SimpleQueue[Event]] = {}
        self._outgoing: SimpleQueue[bytes] = SimpleQueue()
        self.process = subprocess.Popen(
            launch.line,
            # Buffers have locks, which a fork could inherit while they are held.
            bufsize=0,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            env={**launch.environment, "LC_ALL": "C.UTF-8"},
            # Ctrl-C in a terminal must reach only Python.
            start_new_session=True,
            # On Windows a hidden console does that, and opens no window beside a notebook.
            creationflags=getattr(subprocess, "CREATE_NO_WINDOW", 0),
        )
        self._logger = threading.Thread(target=self._read_log, args=[self.process.stderr], daemon=True)
        threading.Thread(target=self._write, args=[self.process.stdin], daemon=True).start()
        self._logger.start()
        threading.Thread(target=self._read, args=[self.process.stdout], daemon=True).start()

    def send(self, message: dict[str, object]) -> None:
        body = json.dumps(message).encode()
        if len(body) > MAX_MESSAGE_BYTES:
            raise AutonetError("USAGE", f"the options take more than {MAX_MESSAGE_BYTES >> 20} MiB; shorten them")
        self._outgoing.put(len(body).to_bytes(4) + body)

    def release(self, call: int) -> None:
        self.calls.pop(call, None)
        self._wake()

    def retire(self) -> None:
        """Running calls finish, and later ones start a new program."""
        self.retired = True
        self._wake()

    def kill(self) -> None:
        self.retire()
        self.process.kill()
        self.process.wait()
        if os.name == "nt":
            # That was the launcher. The JVM follows it, and holds its locks until its pipes close.
            self._logger.join(ORPHAN_SECONDS)

    def _wake(self) -> None:
        """Restarts the idle time, and lets the writer check whether it is done."""
        self._outgoing.put(b"")

    def _write(self, pipe: IO[bytes]) -> None:
        with suppress(OSError), pipe:  # The reader reports a dead program.
            while True:
                try:
                    message = self._outgoing.get(timeout=IDLE_SECONDS)
                except Empty:
                    message = None
                rest = memoryview(message or b"")
                while rest:
                    rest = rest[pipe.write(rest) :]
                with _lock:
                    if not self.calls and (self.retired or message is None):
                        self.retired = True
                        return

    def _read(self, pipe: IO[bytes]) -> None:
        try:
            for line in _lines(pipe):
                if not line.startswith('{"id":'):
                    self._log(line)
                    continue
                event = json.loads(line)
                self.answered = True
                if events := self.calls.get(event["id"]):
                    events.put((event["type"], event["text"]))
        except (ValueError, KeyError):
            self.process.kill()  # A part of a result is lost.
        finally:
            with _lock:
                self.retire()
            status = self.process.wait()
            self._logger.join()
            self._broadcast(("exit", str(status)))
            with _lock:
                _connections.discard(self)

    def _read_log(self, pipe: IO[bytes]) -> None:
        for line in _lines(pipe):
            self._log(line)

    def _log(self, line: str) -> None:
        self.log.append(line)
        self._broadcast(("log", line))

    def _broadcast(self, event: Event) -> None:
        for events in self.calls.copy().values():
            events.put(event)


def _lines(pipe: IO[bytes]) -> Iterator[str]:
    rest = b""
    with pipe:
        while chunk := pipe.read(1 << 16):
            *lines, rest = (rest[:MAX_MESSAGE_BYTES] + chunk).split(b"\n")
            yield from (line.removesuffix(b"\r").decode(errors="replace") for line in lines)


_lock = threading.Lock()
_connections: set[Connection] = set()
_ids = itertools.count()


def acquire(program: str, flags: list[str]) -> tuple[Connection, int]:
    """Registers a call with the program that has the current directory and environment. Release it afterwards."""
    try:
        launch = Launch((program, FLAG, str(os.getpid()), *flags), os.getcwd(), os.stat(".").st_ino, dict(os.environ))
        with _lock:
            for each in _connections:
                if each.launch != launch:
                    each.retire()
            connection = next((each for each in _connections if not each.retired), None) or Connection(launch)
            _connections.add(connection)
            call = next(_ids)
            connection.calls[call] = SimpleQueue()
            return connection, call
    except OSError as error:
        raise AutonetError("PROGRAM_FAILED", f"{program} cannot be started here; {error.strerror}") from error


def _forget_in_child() -> None:
    """A fork starts its own program, and must not keep its parent's alive."""
    for connection in _connections:
        process = connection.process
        process.returncode = 0  # It is not this process's child.
        for pipe in filter(None, (process.stdin, process.stdout, process.stderr)):
            pipe.close()
    _connections.clear()
    _lock.release()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_lock.acquire, after_in_parent=_lock.release, after_in_child=_forget_in_child)
