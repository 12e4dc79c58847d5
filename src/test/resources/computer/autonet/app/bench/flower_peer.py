"""Flower's side of `autonet bench federation`: federated averaging of the same MLP through SecAgg+.

It prints Flower's version, and then answers each line of its input with a number. The job and the encoded rows are in the folder
`flower` beside this file. In a deployment, a copy of this file is also the Flower app.
"""

import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from types import SimpleNamespace
from typing import Any

os.environ.update(
    FLWR_TELEMETRY_ENABLED="0",
    FLWR_DISABLE_UPDATE_CHECK="1",
    FLWR_DISABLE_RUNTIME_DEPENDENCY_INSTALLATION="1",
    OPENBLAS_NUM_THREADS="1",
)
FOLDER = Path(os.environ.setdefault("AUTONET_FLOWER_JOB", str(Path(__file__).resolve().parent / "flower")))
os.environ.setdefault("FLWR_HOME", str(FOLDER / "home"))

import flwr
import numpy as np
from flwr.app import Context, Message, RecordDict
from flwr.client import NumPyClient
from flwr.client.mod import secaggplus_mod
from flwr.clientapp import ClientApp
from flwr.common import ndarrays_to_parameters
from flwr.common.serde import message_from_proto, message_to_proto
from flwr.server import LegacyContext, ServerConfig
from flwr.server.strategy import FedAvg
from flwr.server.workflow import DefaultWorkflow, SecAggPlusWorkflow
from flwr.serverapp import ServerApp
from flwr.supercore.task_identity import TaskIdentity

JOB = json.loads((FOLDER / "job.json").read_text())
RESULT = FOLDER / "result.npy"
PATIENCE_SECONDS = 900
PYPROJECT = """[project]
name = "peer"
version = "1.0.0"
[tool.flwr.app]
publisher = "autonet"
[tool.flwr.app.components]
serverapp = "flower_peer:server"
clientapp = "flower_peer:client"
"""


def rows(name: str) -> tuple[Any, Any]:
    table = np.fromfile(FOLDER / f"{name}.f32", "<f4").reshape(-1, JOB["inputs"] + 1)
    return table[:, :-1], table[:, -1].astype(int)


def tensors(vector: Any) -> list[Any]:
    ends = np.cumsum([np.prod(shape) for shape in JOB["shapes"]])
    return [part.reshape(shape) for part, shape in zip(np.split(vector, ends[:-1]), JOB["shapes"], strict=True)]


def forward(weights: list[Any], x: Any) -> tuple[Any, Any, Any]:
    first = np.maximum(x @ weights[0].T + weights[1], 0)
    second = np.maximum(first @ weights[2].T + weights[3], 0)
    return first, second, second @ weights[4].T + weights[5] + x @ weights[6].T


def gradient(weights: list[Any], x: Any, y: Any) -> Any:
    first, second, logits = forward(weights, x)
    error = np.exp(logits - logits.max(1, keepdims=True))
    error /= error.sum(1, keepdims=True)
    error[np.arange(len(y)), y] -= 1
    error /= len(y)
    by_second = error @ weights[4] * (second > 0)
    by_first = by_second @ weights[2] * (first > 0)
    parts = []
    for index, by_output, inputs in ((0, by_first, x), (2, by_second, first), (4, error, second)):
        parts += [by_output.T @ inputs + JOB["penalty"] * weights[index], by_output.sum(0)]
    return np.concatenate([part.ravel() for part in [*parts, error.T @ x]])


class Member(NumPyClient):
    def __init__(self, index: int) -> None:
        self.index = index

    def fit(self, parameters: list[Any], config: dict[str, Any]) -> tuple[list[Any], int, dict[str, Any]]:
        """Adam with Autonet's warm-up and falling rate."""
        x, y = rows(f"member-{self.index}")
        vector = parameters[0].astype("f")
        weights, first, second = tensors(vector), np.zeros_like(vector), np.zeros_like(vector)
        steps, batch, random = JOB["steps"], JOB["batch"], np.random.default_rng(config["round"])
        order = np.concatenate([random.permutation(len(y)) for _ in range(steps * batch // len(y) + 1)])
        rate = JOB["rate"] * (JOB["rounds"] - config["round"] + 1) / JOB["rounds"]
        for step in range(1, steps + 1):
            some = order[(step - 1) * batch : step * batch]
            slope = gradient(weights, x[some], y[some])
            # The tiny terms keep subnormal numbers out, which are slow.
            slope = slope + 2.0**-30 - 2.0**-30
            first = 0.9 * first + 0.1 * slope + 2.0**-30 - 2.0**-30
            second = 0.99 * second + 0.01 * slope * slope + 2.0**-60
            size = rate * min(1, step / min(20, steps // 10 + 1)) * (1 - 0.99**step) ** 0.5 / (1 - 0.9**step)
            vector -= size * first / (np.sqrt(second) + 1e-8)
        return [vector], len(y), {}


client = ClientApp(
    client_fn=lambda context: Member(int(context.node_config["member"])).to_client(), mods=[secaggplus_mod]
)
server = ServerApp()


@server.main()
def train(grid: Any, context: Context) -> None:
    members = JOB["members"]
    strategy = FedAvg(
        fraction_evaluate=0,
        min_fit_clients=members,
        min_available_clients=members,
        initial_parameters=ndarrays_to_parameters([np.fromfile(FOLDER / "initial.f32", "<f4")]),
        on_fit_config_fn=lambda number: {"round": number},
    )
    legacy = LegacyContext(context, ServerConfig(num_rounds=JOB["rounds"]), strategy)
    secure = SecAggPlusWorkflow(members, JOB["threshold"], max_weight=JOB["maxRows"])
    DefaultWorkflow(fit_workflow=secure)(grid, legacy)
    draft = FOLDER / "draft.npy"
    np.save(draft, legacy.state.array_records["parameters"].to_numpy_ndarrays()[0])
    draft.rename(RESULT)


class DirectGrid:
    """Hands each message to its client in this process, through protobuf but without a network."""

    def __init__(self) -> None:
        self.run = SimpleNamespace(run_id=1)
        self.contexts = {2 + i: Context(1, 2 + i, {"member": i}, RecordDict(), {}) for i in range(JOB["members"])}
        self.bytes = 0

    def get_node_ids(self) -> Iterable[int]:
        return self.contexts.keys()

    def carry(self, message: Message) -> Message:
        encoded = message_to_proto(message)
        self.bytes += encoded.ByteSize()
        return message_from_proto(encoded)

    def send_and_receive(self, messages: Iterable[Message], timeout: float | None = None) -> list[Message]:
        return [self.carry(client(self.carry(each), self.contexts[each.metadata.dst_node_id])) for each in messages]


def in_one_process(grid: DirectGrid) -> float:
    """The CPU seconds of this process since its start."""
    TaskIdentity.run_id = TaskIdentity.node_id = TaskIdentity.task_id = 1
    train(grid, Context(1, 1, {}, RecordDict(), {}))
    return time.process_time()


def free_ports(count: int) -> list[int]:
    sockets = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    ports = [each.getsockname()[1] for each in sockets]
    for each in sockets:
        each.close()
    return ports


def descendants() -> dict[int, float]:
    """The CPU seconds of each process below this one, with those of its ended children. Linux only."""
    status = {}
    for file in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):
            status[int(file.parent.name)] = file.read_text().rpartition(")")[2].split()
    family = [os.getpid()]
    for parent in family:
        family.extend(process for process, fields in status.items() if int(fields[1]) == parent)
    return {process: sum(map(int, status[process][11:15])) / os.sysconf("SC_CLK_TCK") for process in family[1:]}


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def deployed() -> float:
    """The CPU seconds of a SuperLink, a SuperNode for each member and `flwr run`, on loopback with their default isolation."""
    link, *nodes = free_ports(1 + JOB["members"])
    app, home = FOLDER / "app", Path(os.environ["FLWR_HOME"])
    for folder in (app, home):
        folder.mkdir(exist_ok=True)
    shutil.copy(__file__, app)
    (app / "pyproject.toml").write_text(PYPROJECT)
    (home / "config.toml").write_text(
        f'[superlink]\ndefault = "bench"\n[superlink.bench]\naddress = "127.0.0.1:{link}"\ninsecure = true\n'
    )
    environment = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
    environment["PATH"] = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
    deadline, before = time.monotonic() + PATIENCE_SECONDS, sum(os.times()[2:4])

    def start(command: str, *more: str, home: Path = home) -> subprocess.Popen[bytes]:
        own = {**environment, "FLWR_HOME": str(home)}
        return subprocess.Popen([*command.split(), *more], env=own, stdin=subprocess.DEVNULL, stdout=sys.stderr)

    def pause(servers: list[subprocess.Popen[bytes]]) -> None:
        if time.monotonic() > deadline or any(each.poll() is not None for each in servers):
            sys.exit("Flower's deployment failed or did not finish")
        time.sleep(0.2)

    RESULT.unlink(missing_ok=True)
    try:
        servers = [start(f"flower-superlink --insecure --host 127.0.0.1 --port {link}")]
        while not is_listening(link):
            pause(servers)
        for index, port in enumerate(nodes):
            command = f"flower-supernode --insecure --superlink 127.0.0.1:{link} --host 127.0.0.1 --port {port}"
            servers.append(start(command, "--node-config", f"member={index}", home=FOLDER / f"home-{index}"))
        if start("flwr run", str(app), "bench").wait() != 0:
            sys.exit("flwr run failed")
        while not RESULT.exists():
            pause(servers)
        return sum(descendants().values()) + sum(os.times()[2:4]) - before
    finally:
        for process in descendants():
            with suppress(ProcessLookupError):
                os.kill(process, signal.SIGKILL)


def accuracy() -> float:
    x, y = rows("test")
    return float((forward(tensors(np.load(RESULT)), x)[2].argmax(1) == y).mean())


def main() -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    grid = DirectGrid()
    answers = {
        "oneProcess": lambda: in_one_process(grid),
        "bytes": lambda: grid.bytes / JOB["members"],
        "deployed": deployed,
        "accuracy": accuracy,
    }
    print(flwr.__version__, flush=True)
    for request in sys.stdin:
        print(answers[request.strip()](), flush=True)


if __name__ == "__main__":
    main()
