"""A node, automatic workers and a buyer as emulated machines, for batch_benchmark.py."""

import json
import os
import re
import shutil
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from emulated_machines import Direction, Links, Machine

LAUNCHER = str(Path(__file__).resolve().parents[3] / "autonet")

# A real machine's two cores compute 1.6 times as much as one. Nineteen twentieths of such a machine fit on two cores.
SLOWDOWN = 20
CORES = 1.6 / SLOWDOWN
UP_BITS, DOWN_BITS, ROUND_TRIP_SECONDS = 20e6, 100e6, 0.05
PATIENCE_SECONDS = 1800
LOCAL_PATIENCE_SECONDS = 12 * 3600
IDLE_SECONDS = 20
# Sixteen workers with a language model must share the host's memory, so their heaps stay close to the live data.
WORKER_HEAP = "1200m"
WORKER_MEMORY = "-Xmn64m -XX:MinHeapFreeRatio=15 -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0"
JOINED, LEFT = "serving the function", "left market"
WORKER_ATN = "600"
KEYS = ["--keystore", "net/owner.p12", "--password-file", "net/owner.password"]


@dataclass
class Run:
    seconds: float
    cpu_seconds: float
    result: Any


def emptied(folder: Path) -> Path:
    """A command would continue from what an interrupted run has left, and so seem faster."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    return folder


def start(folder: Path, words: list[str], cores: float | None = None) -> Machine:
    """Starts a command that sees one processor, with caches of its own but the user's downloads."""
    worker = words[0] == "worker"
    environment = {
        "HF_HOME": str(Path.home() / ".cache/huggingface"),
        **os.environ,
        "XDG_CACHE_HOME": str(folder / "cache"),
        "AUTONET_PROFILES": str(folder / "profiles"),
        "AUTONET_HEAP": WORKER_HEAP if worker else "1500m",
        "JAVA_TOOL_OPTIONS": "-XX:ActiveProcessorCount=1 " + (WORKER_MEMORY if worker else ""),
    }
    return Machine(folder, [LAUNCHER, *words], environment, cores)


def run(
    folder: Path,
    words: list[str],
    cores: float | None = None,
    patience: float = LOCAL_PATIENCE_SECONDS,
    limited_until: str | None = None,
) -> Run:
    """Once the command has printed limited_until, its quota is lifted, and its further CPU time is converted."""
    began = time.monotonic()
    with closing(start(folder, [*words, "--json"], cores)) as machine:
        machine.wait(patience, limited_until)
        seconds, used = time.monotonic() - began, machine.cpu_seconds()
        machine.limit(None)
        machine.wait(patience)
        seconds += (machine.cpu_seconds() - used) / (cores or 1)
        return Run(seconds, machine.cpu_seconds(), json.loads((folder / "out").read_text()))


class Network(ExitStack):
    """Everything runs at full speed, except during measure."""

    def __init__(self) -> None:
        super().__init__()
        self._servers: list[Machine] = []

    @property
    def workers(self) -> list[Machine]:
        return self._servers[1:]

    def restart(self, folder: Path, model: str) -> None:
        """Ends all machines, and starts a new network with the published model and no workers."""
        self.close()
        self._servers.clear()
        self._start_seconds: dict[Machine, float] = {}
        self.folder = emptied(folder)
        self._court = ["--court", self._own("network", "create", "--out", "net", "--nodes", "a")["court"]]
        # The node judges, but at this price it sells nothing.
        flags = "--auto --min-price 1000000 --gateway-port 0 --operator-port -1"
        node = self._keep("node", ["node", "--config", "net/a.node.conf", *flags.split()], "\njoined")
        port = int(re.findall(r"^gateway .*:(\d+)", node.printed(), re.MULTILINE)[0])
        self._links = Links(port)
        self._beside_node = [*KEYS, "--as", "owner", "--gateway", f"127.0.0.1:{port}"]
        self.published: str = self._own("model", "publish", model, *self._beside_node)["function"]
        self._up, self._down, address = self._link()
        self._buyer = [*self._court, *KEYS, "--as", "owner", "--gateway", address]

    def _own(self, *words: str) -> Any:
        return run(self.folder / "owner", list(words), patience=PATIENCE_SECONDS).result

    def _keep(self, name: str, words: list[str], ready: str) -> Machine:
        machine = self.enter_context(closing(start(self.folder / name, words)))
        self._servers.append(machine)
        machine.wait(PATIENCE_SECONDS, ready)
        return machine

    def _link(self) -> tuple[Direction, Direction, str]:
        up, down = (Direction(bits / SLOWDOWN, SLOWDOWN * ROUND_TRIP_SECONDS / 2) for bits in (UP_BITS, DOWN_BITS))
        return up, down, self._links.add(up, down)

    def grow(self, workers: int) -> list[str]:
        """Returns the names of the added workers' keys."""
        names = [f"worker{i + 1}" for i in range(len(self.workers), workers)]
        for name in names:
            self._own("key", "create", name, *KEYS)
            self._own("account", "transfer", "--to", name, WORKER_ATN, *self._beside_node)
            place = ["--work-dir", f"{name}/work", *KEYS, "--as", name, "--gateway", self._link()[2]]
            self._keep(name, ["worker", "--auto", *self._court, *place], "looking for funded")
        return names

    def wait_until_joined(self) -> None:
        for worker in self.workers:
            worker.wait(PATIENCE_SECONDS, JOINED)

    def wait_until_left(self) -> None:
        """A worker that leaves closes the model, and so forgets the rows of earlier jobs."""
        for worker in self.workers:
            if (joined := worker.printed().rfind(JOINED)) >= 0:
                worker.wait(PATIENCE_SECONDS, LEFT, joined)

    def last_lines(self) -> str:
        return "\n".join(f"{server.folder.name}: ...{server.printed()[-800:]}" for server in self._servers)

    def buy(self, words: list[str]) -> Run:
        return run(self.folder / "owner", [*words, *self._buyer], patience=PATIENCE_SECONDS)

    def _limit(self, cores: float | None) -> None:
        self._links.slowed = cores is not None
        for server in self._servers:
            server.limit(cores)

    def _cpu_seconds(self) -> tuple[float, float]:
        """Of the node, and of all workers."""
        return self._servers[0].cpu_seconds(), sum(worker.cpu_seconds() for worker in self.workers)

    def measure(
        self, words: list[str], patience: float, limited_until: str | None, disturb: Callable[[], None] | None
    ) -> tuple[Run, dict[str, float]]:
        """Runs the buyer's command with every quota and link in force. Returns it, and what the machines have used."""
        started = [self._start_seconds.setdefault(worker, worker.cpu_seconds()) for worker in self.workers]
        self._limit(CORES)
        node = self._servers[0]
        node.limit(None)
        idle = self._cpu_seconds()
        time.sleep(IDLE_SECONDS)
        before = self._cpu_seconds()
        node_idle = (before[0] - idle[0]) / IDLE_SECONDS
        # Timers are not slowed, so idling costs the node SLOWDOWN times its real share: on a slow host, all of its quota.
        node.limit(CORES + node_idle * (1 - 1 / SLOWDOWN))
        self._up.sent_bytes = self._down.sent_bytes = 0
        # A quota is only a ceiling. This loop shows whether the host had enough to give.
        spin = [sys.executable, "-c", "while True: pass"]
        with closing(Machine(self.folder / "calibration", spin, dict(os.environ), CORES)) as calibration:
            began = time.monotonic()
            if disturb:
                disturb()
            bought = run(self.folder / "owner", [*words, *self._buyer], CORES, patience, limited_until)
            quota = calibration.cpu_seconds() / (CORES * (time.monotonic() - began))
        after = self._cpu_seconds()
        self._limit(None)
        megabytes = [worker.peak_megabytes() for worker in self.workers]
        return bought, {
            "QuotaShare": quota,
            "BuyerCpuSeconds": bought.cpu_seconds,
            "NodeCpuSeconds": after[0] - before[0],
            "WorkersCpuSeconds": after[1] - before[1],
            "NodeIdleCores": node_idle,
            "WorkerIdleCores": (before[1] - idle[1]) / IDLE_SECONDS / len(self.workers),
            "WorkerStartCpuSeconds": sum(started) / len(started),
            "WorkerPeakMegabytes": max(megabytes),
            "EndedWorkers": megabytes.count(0),
            "BuyerUpMegabytes": self._up.sent_bytes / 1e6,
            "BuyerDownMegabytes": self._down.sent_bytes / 1e6,
        }
