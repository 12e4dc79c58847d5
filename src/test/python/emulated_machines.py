"""Many slow machines on one: real processes with equal CPU quotas, behind equally slowed links. Needs Linux and root."""

import asyncio
import contextlib
import os
import re
import signal
import subprocess
import threading
import time
from dataclasses import dataclass
from pathlib import Path

CGROUPS = Path("/sys/fs/cgroup")
PERIOD_MICROS = 100_000
CHUNK_BYTES = 16_384
STOP_SECONDS = 30


class Machine:
    """One process in a control group of its own. It writes to the files out and err in its folder."""

    def __init__(self, folder: Path, command: list[str], environment: dict[str, str], cores: float | None) -> None:
        folder.mkdir(exist_ok=True)
        self.folder = folder
        self._unified = (CGROUPS / "cgroup.controllers").exists()
        self._group = (CGROUPS if self._unified else CGROUPS / "cpu") / f"autonet-{os.getpid()}-{folder.name}"
        self._group.mkdir(exist_ok=True)
        self.limit(cores)
        enter = ["sh", "-c", 'echo $$ >"$0" && exec "$@"', str(self._group / "cgroup.procs")]
        with (folder / "out").open("w") as out, (folder / "err").open("w") as err:
            self._process = subprocess.Popen(
                enter + command, cwd=folder.parent, env=environment, stdin=subprocess.DEVNULL, stdout=out, stderr=err
            )

    def limit(self, cores: float | None) -> None:
        """Sets the quota, or lifts it."""
        quota = round(cores * PERIOD_MICROS) if cores else None
        if self._unified:
            (self._group / "cpu.max").write_text(f"{quota or 'max'} {PERIOD_MICROS}")
        else:
            (self._group / "cpu.cfs_period_us").write_text(str(PERIOD_MICROS))
            (self._group / "cpu.cfs_quota_us").write_text(str(quota or -1))

    def cpu_seconds(self) -> float:
        """With its children's. It stays readable after the process has ended, until close."""
        fields = Path(f"/proc/{self._process.pid}/stat").read_text().rpartition(")")[2].split()
        return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")

    def peak_megabytes(self) -> float:
        """Of resident memory; 0 after the process has ended."""
        found = re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{self._process.pid}/status").read_text())
        return int(found[1]) * 1024 / 1e6 if found else 0

    def printed(self) -> str:
        return "".join((self.folder / name).read_text(errors="replace") for name in ("out", "err"))

    def has_ended(self) -> bool:
        """Raises an error if it has failed."""
        ended = os.waitid(os.P_PID, self._process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT)
        if ended and ended.si_status:
            raise RuntimeError(f"{self.folder.name} ended with status {ended.si_status}:\n{self.printed()[-4000:]}")
        return ended is not None

    def wait(self, seconds: float, text: str | None = None, offset: int = 0) -> None:
        """Waits until it has printed the text after this offset, or else for its end."""
        deadline = time.monotonic() + seconds
        while not (self.has_ended() or (text and text in self.printed()[offset:])):
            if time.monotonic() > deadline:
                raise TimeoutError(f"{self.folder.name} took over {seconds:.0f} s:\n{self.printed()[-4000:]}")
            time.sleep(0.1)

    def kill(self) -> None:
        # Popen.kill would collect an ended process, and with it its CPU time.
        os.kill(self._process.pid, signal.SIGKILL)

    def close(self) -> None:
        self.limit(None)
        self.kill()
        self._process.wait(STOP_SECONDS)
        # A child of a killed launcher may still be in the group.
        with contextlib.suppress(OSError):
            self._group.rmdir()


@dataclass
class Direction:
    """One direction of a link, which all its connections share."""

    bits_per_second: float
    delay_seconds: float
    busy_until: float = 0
    sent_bytes: int = 0


class Links:
    """Relays from ports on loopback to one server there. They run at full speed until slowed is set."""

    def __init__(self, server_port: int) -> None:
        self.slowed = False
        self._server_port = server_port
        self._loop = asyncio.new_event_loop()
        threading.Thread(target=self._loop.run_forever, daemon=True).start()

    def add(self, up: Direction, down: Direction) -> str:
        """Returns the new link's address."""

        async def relay(from_client: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
            with contextlib.closing(to_client), contextlib.suppress(OSError):
                from_server, to_server = await asyncio.open_connection("127.0.0.1", self._server_port)
                await asyncio.gather(self._copy(from_client, to_server, up), self._copy(from_server, to_client, down))

        server = asyncio.run_coroutine_threadsafe(asyncio.start_server(relay, "127.0.0.1", 0), self._loop).result()
        return f"127.0.0.1:{server.sockets[0].getsockname()[1]}"

    async def _copy(self, source: asyncio.StreamReader, target: asyncio.StreamWriter, direction: Direction) -> None:
        in_flight: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()
        delivery = asyncio.create_task(self._deliver(in_flight, target))
        with contextlib.suppress(OSError):
            while chunk := await source.read(CHUNK_BYTES):
                arrival = now = time.monotonic()
                if self.slowed:
                    direction.sent_bytes += len(chunk)
                    direction.busy_until = max(now, direction.busy_until) + 8 * len(chunk) / direction.bits_per_second
                    arrival = direction.busy_until + direction.delay_seconds
                in_flight.put_nowait((arrival, chunk))
                # Reads ahead a little, so that a late timer does not leave the link idle.
                await asyncio.sleep(direction.busy_until - now - 0.05)
        in_flight.put_nowait((0, b""))
        await delivery

    @staticmethod
    async def _deliver(in_flight: asyncio.Queue[tuple[float, bytes]], target: asyncio.StreamWriter) -> None:
        with contextlib.closing(target), contextlib.suppress(OSError):
            while True:
                arrival, chunk = await in_flight.get()
                if not chunk:
                    return
                await asyncio.sleep(arrival - time.monotonic())
                target.write(chunk)
                await target.drain()
