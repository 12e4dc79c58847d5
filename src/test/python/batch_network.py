"""A node, automatic workers and a buyer as emulated machines, for batch_benchmark.py."""

import json
import os
import re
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
PATIENCE_SECONDS = 3 * 3600
WORKER_ATN = "600"
KEYS = ["--keystore", "net/owner.p12", "--password-file", "net/owner.password"]


@dataclass
class Run:
    seconds: float
    cpu_seconds: float
    result: Any


def start(folder: Path, words: list[str], cores: float | None = None) -> Machine:
    """Starts a command that sees one processor, with caches of its own but the user's downloads."""
    environment = {
        "HF_HOME": str(Path.home() / ".cache/huggingface"),
        **os.environ,
        "XDG_CACHE_HOME": str(folder / "cache"),
        "AUTONET_PROFILES": str(folder / "profiles"),
        "AUTONET_HEAP": "1500m",
        "JAVA_TOOL_OPTIONS": "-XX:ActiveProcessorCount=1",
    }
    return Machine(folder, [LAUNCHER, *words], environment, cores)


def run(folder: Path, words: list[str], cores: float | None = None) -> Run:
    began = time.monotonic()
    with closing(start(folder, [*words, "--json"], cores)) as machine:
        machine.wait(PATIENCE_SECONDS)
        return Run(time.monotonic() - began, machine.cpu_seconds(), json.loads((folder / "out").read_text()))


class Network(ExitStack):
    """Everything runs at full speed, except during measure."""

    def __init__(self, folder: Path) -> None:
        super().__init__()
        self.folder = folder
        self.workers: list[Machine] = []

    def start(self, model: str) -> None:
        self._court = ["--court", self._own("network", "create", "--out", "net", "--nodes", "a")["court"]]
        # The node judges, but at this price it sells nothing.
        flags = "--auto --min-price 1000000 --gateway-port 0 --operator-port -1"
        self._node = self._keep("node", ["node", "--config", "net/a.node.conf", *flags.split()], "\njoined")
        port = int(re.findall(r"^gateway .*:(\d+)", self._node.printed(), re.MULTILINE)[0])
        self._links = Links(port)
        self._beside_node = [*KEYS, "--as", "owner", "--gateway", f"127.0.0.1:{port}"]
        self._own("model", "publish", model, *self._beside_node)
        self._up, self._down, address = self._link()
        self._buyer = [*self._court, *KEYS, "--as", "owner", "--gateway", address]

    def _own(self, *words: str) -> Any:
        return run(self.folder / "owner", list(words)).result

    def _keep(self, name: str, words: list[str], ready: str) -> Machine:
        machine = self.enter_context(closing(start(self.folder / name, words)))
        machine.wait(PATIENCE_SECONDS, ready)
        return machine

    def _link(self) -> tuple[Direction, Direction, str]:
        up, down = (Direction(bits / SLOWDOWN, SLOWDOWN * ROUND_TRIP_SECONDS / 2) for bits in (UP_BITS, DOWN_BITS))
        return up, down, self._links.add(up, down)

    def grow(self, workers: int) -> None:
        while len(self.workers) < workers:
            name = f"worker{len(self.workers) + 1}"
            self._own("key", "create", name, *KEYS)
            self._own("account", "transfer", "--to", name, WORKER_ATN, *self._beside_node)
            place = ["--work-dir", f"{name}/work", *KEYS, "--as", name, "--gateway", self._link()[2]]
            self.workers.append(self._keep(name, ["worker", "--auto", *self._court, *place], "looking for funded"))

    def buy(self, words: list[str], cores: float | None = None) -> Run:
        return run(self.folder / "owner", [*words, *self._buyer], cores)

    def measure(self, words: list[str], disturb: Callable[[], None] = lambda: None) -> tuple[Run, dict[str, float]]:
        """Runs the buyer's command with every quota and link in force. Returns it, and what the machines have used."""
        servers = [self._node, *self.workers]
        # A quota is only a ceiling. This loop shows whether the host had enough to give.
        spin = [sys.executable, "-c", "while True: pass"]
        with closing(Machine(self.folder / "calibration", spin, dict(os.environ), CORES)) as calibration:
            for server in servers:
                server.limit(CORES)
            self._links.slowed = True
            self._up.sent_bytes = self._down.sent_bytes = 0
            before = [server.cpu_seconds() for server in servers]
            disturb()
            bought = self.buy(words, CORES)
            quota = calibration.cpu_seconds() / (CORES * bought.seconds)
        node, *workers = (server.cpu_seconds() - old for server, old in zip(servers, before, strict=True))
        self._links.slowed = False
        for server in servers:
            server.limit(None)
        return bought, {
            "QuotaShare": quota,
            "BuyerCpuSeconds": bought.cpu_seconds,
            "NodeCpuSeconds": node,
            "WorkersCpuSeconds": sum(workers),
            "BuyerUpMegabytes": self._up.sent_bytes / 1e6,
            "BuyerDownMegabytes": self._down.sent_bytes / 1e6,
        }
