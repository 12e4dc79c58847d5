"""`autonet bench interfaces`: times each feature through each interface, and prints the figures as JSON. Linux only.

Usage: benchmark.py CHECKOUT SCRATCH KEPT JAVA CLASSES SECONDS [FEATURE...]
KEPT holds the trees and the ONNX graphs between runs, and CLASSES has InterfaceCalls. The large inputs grow with SECONDS.
Each feature starts a new process for each interface, and times:
  first  from the start of that process to its answer for one row
  many   the next call, with many rows; the command is a new process, and is compared with the others' first + many
  one    the median of the following calls, with one row each
A ratio is to the fastest interface, and a peer ratio to LightGBM, ONNX Runtime or timm.
"""

import json
import os
import random
import resource
import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

import callers
import numpy as np
import psutil
from features import FEATURES, TABLE, TREES, TREES_ROWS, product_of

HERE = Path(__file__).resolve().parent
# Calls with one row end at the first of these limits, but not before the third call.
MAX_CALLS, MAX_SECONDS = 30, 0.7

Step = Callable[[str], Any]


class Cost(NamedTuple):
    seconds: float
    cpu: float


def descendants_cpu() -> float:
    """Of the running ones, by the clock that Linux's clock_getcpuclockid gives."""
    total = 0.0
    for process in psutil.Process().children(recursive=True):
        with suppress(OSError):
            total += time.clock_gettime(~process.pid << 3 | 2)
    return total


def own_cpu() -> float:
    ended = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + ended.ru_utime + ended.ru_stime


def cost_of(work: Callable[[], float]) -> Cost:
    before = descendants_cpu() + own_cpu()
    seconds = work()
    return Cost(seconds, own_cpu() + descendants_cpu() - before)


@contextmanager
def running(line: list[Any], **pipes: Any) -> Iterator["subprocess.Popen[str]"]:
    """Ends the process and its own children, so that they do not run beside the next one."""
    with subprocess.Popen(line, text=True, **pipes) as process:
        try:
            yield process
        finally:
            children = psutil.Process(process.pid).children(recursive=True) if process.poll() is None else []
            process.terminate()
            process.wait()
            while any(child.is_running() and child.status() != psutil.STATUS_ZOMBIE for child in children):
                time.sleep(0.02)


def remote(line: list[Any], stack: ExitStack) -> Step:
    process = stack.enter_context(running(line, stdin=subprocess.PIPE, stdout=subprocess.PIPE))

    def step(request: str) -> Any:
        assert process.stdin and process.stdout
        print(request, file=process.stdin, flush=True)
        return json.loads(process.stdout.readline() or sys.exit(f"{line[-3:]} failed"))

    return step


def listening(words: list[str], stack: ExitStack, ready: Callable[[int], bool]) -> int:
    """Runs a command on a free port, and returns that when it is ready."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = int(free.getsockname()[1])
    line = [os.environ["AUTONET_PROGRAM"], *(word.replace("PORT", str(port)) for word in words)]
    output = Path(f"{words[0]}.log")
    with output.open("w") as log:
        process = stack.enter_context(running(line, stdout=log, stderr=log))
    while not ready(port):
        if process.poll() is not None:
            sys.exit(output.read_text())
        time.sleep(0.02)
    return port


def accepts(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Survey:
    def __init__(self, checkout: Path, kept: Path, java: str, classes: str, stack: ExitStack) -> None:
        self.kept, self.stack = kept, stack
        self.fetched: set[str] = set()
        launcher = checkout / "autonet"
        os.environ.update(
            AUTONET_PROGRAM=str(launcher),
            AUTONET_PROFILES=os.path.abspath("profiles"),
            PYTHONPATH=str(shutil.copytree(checkout / "sdk/python/src", Path("sdk").absolute())),
            PYTHONWARNINGS="ignore",
        )
        subprocess.run([launcher, "--version"], check=True, stdout=sys.stderr)  # Builds, and archives the classes.
        options = subprocess.check_output([launcher, "--jvm-options", "predict"], text=True).split()
        path = f"{checkout}/target/autonet.jar:{checkout}/target/lib/*:{classes}"
        flags = [option for option in options if option.startswith("-")]
        self.java = [java, *flags, "-cp", path, "computer.autonet.app.bench.InterfaceCalls"]

    def inputs(self, name: str, seconds: int) -> tuple[list[Path], Path]:
        """The small inputs and the large one, with whatever the feature needs beside them."""
        feature, chance = FEATURES[name], random.Random(name)
        Path(name).mkdir()
        sizes = [feature.many * seconds // 10] + [feature.few] * (MAX_CALLS + 1 if feature.few == 1 else 1)
        paths = [Path(name, f"{index}.csv").absolute() for index in range(len(sizes))]
        if name in ("buy", "receipt", "check") and not Path("network").exists():
            self.fetched.discard(feature.model)  # The first purchase publishes it.
            started = Path("network.log")
            listening(["network", "start", "network", "--port=0"], self.stack, lambda _: "Ctrl-C" in started.read_text())
        for path, size in zip(paths, sizes, strict=True):
            feature.write(path, size, chance)
            if name == "verify":
                callers.train(path, product_of(path))
            elif name in ("receipt", "check"):
                callers.buy(path, product_of(path))
        if feature.model == TREES and not (self.kept / "lightgbm.txt").exists():
            table = Path("trees.csv")
            TABLE(table, TREES_ROWS, random.Random(0))
            self.kept.mkdir(parents=True, exist_ok=True)
            callers.train(table, self.kept / TREES)
            callers.fit_lightgbm(callers.read_frame(table)).save_model(self.kept / "lightgbm.txt")
        elif "/" in feature.model and feature.model not in self.fetched:
            # Downloads the model, and fills the cache of weights.
            self.fetched.add(feature.model)
            callers.command(name, feature.model)(paths[-1])[0]()
        return paths[1:] * (1 if feature.few == 1 else MAX_CALLS), paths[0]

    def peer_model(self, name: str) -> str:
        model = FEATURES[name].model
        if callers.PEERS[name] is not callers.encoder_peer:
            return str(self.kept / "lightgbm.txt") if model == TREES else model
        graphs = self.kept / name
        if not (graphs / "fused-int8.onnx").exists():
            from huggingface_hub import snapshot_download

            graphs.mkdir(parents=True, exist_ok=True)
            folder = snapshot_download(model, allow_patterns=["*.json", "*.txt", "model.safetensors"])
            export = [sys.executable, HERE.parent / "onnx_encoder_export.py", folder, graphs]
            subprocess.run(export, check=True, stdout=sys.stderr)
        return str(graphs)

    def start(self, name: str, interface: str, model: str, stack: ExitStack) -> Step:
        if interface == "command":
            return callers.Steps(callers.command(name, model))
        if interface == "http":
            words = ["serve", model, "--port=PORT", "--store=store", *(callers.flags(name) if name == "buy" else [])]
            return callers.Steps(callers.http(name, listening(words, stack, accepts)))
        program = self.java if interface == "java" else [sys.executable, HERE / "callers.py", interface]
        return remote([*program, name, model], stack)

    def measure(self, name: str, interface: str, small: list[Path], large: Path) -> tuple[dict[str, Cost], list[Any]]:
        model = self.peer_model(name) if interface == "peer" else FEATURES[name].model
        model = str(self.kept / TREES) if model == TREES else model
        with ExitStack() as stack:
            steps: list[Step] = []

            def first() -> float:
                start = time.perf_counter()
                steps.append(self.start(name, interface, model, stack))
                steps[0](str(small[0]))
                steps[0]("run")
                return time.perf_counter() - start

            def call(source: Path) -> Cost:
                steps[0](str(source))
                return cost_of(lambda: steps[0]("run"))

            costs = {"first": cost_of(first)}
            answers = steps[0]("answers")
            costs["many"] = call(large)
            answers += steps[0]("answers")
            calls: list[Cost] = []
            for source in small[1:] if interface != "command" else []:
                calls.append(call(source))
                if len(calls) >= 3 and sum(each.seconds for each in calls) > MAX_SECONDS:
                    break
            if calls:
                costs["one"] = Cost(*map(median, zip(*calls, strict=True)))
            return costs, answers


def same(answers: list[Any], others: list[Any]) -> bool:
    """Numbers must have the same bits as float32."""
    if isinstance(answers[0], float | list):
        return bool(np.array_equal(np.array(answers, np.float32), np.array(others, np.float32)))
    return answers == others


def describe(costs: dict[str, dict[str, Cost]], interface: str, size: str) -> str:
    def comparable(other: str) -> Cost:
        own = costs[other]
        if interface == "command" and size == "many" and other != interface:
            return Cost(own["first"].seconds + own[size].seconds, own["first"].cpu + own[size].cpu)
        return own[size]

    own = comparable(interface)
    ours = [comparable(other) for other in costs if other != "peer" and size in costs[other]]
    bases = {"ratio": Cost(*map(min, zip(*ours, strict=True)))} if interface != "peer" else {}
    bases |= {"peer ratio": comparable("peer")} if "peer" in costs and interface != "peer" else {}
    ratios = (f"; {key} {own.seconds / base.seconds:.2f} (CPU {own.cpu / base.cpu:.2f})" for key, base in bases.items())
    return f"{1000 * own.seconds:.2f} ms (CPU {1000 * own.cpu:.2f}){''.join(ratios)}"


def main() -> None:
    checkout, scratch, kept, java, classes, seconds, *parts = sys.argv[1:]
    if unknown := set(parts) - set(FEATURES):
        sys.exit(f"there is no part {min(unknown)}; choose from {', '.join(FEATURES)}")
    figures: dict[str, object] = {}
    os.chdir(scratch)
    with ExitStack() as stack:
        survey = Survey(Path(checkout), Path(kept), java, classes, stack)
        for name in (each for each in FEATURES if each in parts or not parts):
            small, large = survey.inputs(name, int(seconds))
            costs, answers = {}, {}
            for interface in FEATURES[name].interfaces.split():
                costs[interface], answers[interface] = survey.measure(name, interface, small, large)
            answers.pop("peer", None)
            found: dict[str, object] = {
                f"{name} {size} {interface}": describe(costs, interface, size)
                for size in ("first", "one", "many")
                for interface in costs
                if size in costs[interface]
            }
            found[f"{name} same answers"] = all(same(answers["command"], each) for each in answers.values())
            print(*(f"{key:26}{value}" for key, value in found.items()), sep="\n", file=sys.stderr)
            figures |= found
    print(json.dumps(figures))


if __name__ == "__main__":
    main()
