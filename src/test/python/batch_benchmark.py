"""Times infer --input on emulated machines, from command to file, beside predict on one such machine.

Usage: batch_benchmark.py SCRATCH SECONDS PART...

A part is JOB-WORKERS, such as embed-8. Its workers have served the model before, except with the suffix -cold. With
-faults, one is three times slower, and another is killed after about a third of the job. A job takes one core about
150 times SECONDS. The baseline runs without a quota, and its CPU time is converted; a short run with a quota checks
that conversion. Prints the figures as JSON.
"""

import csv
import filecmp
import json
import os
import random
import sys
import threading
from functools import partial
from pathlib import Path

from batch_network import CORES, LAUNCHER, SLOWDOWN, Network, Run, run

CORPUS = Path(LAUNCHER).parent / os.environ.get("AUTONET_TEST_DATA", "../shared") / "data/shakespeare/input.txt"
MIN_QUOTA_SHARE = 0.95
# Model, column, words per row, rows per CPU second on a 2 GHz core, and flags.
JOBS: dict[str, tuple[str, str, int, float, list[str]]] = {
    "embed": ("sentence-transformers/all-MiniLM-L6-v2", "text", 90, 12, []),
    "generate": ("HuggingFaceTB/SmolLM2-135M", "prompt", 12, 1, ["--max-tokens", "64"]),
}
# The defaults of the buyer's timers, slowed like everything else.
TIMERS = ["--piece-time", f"{10 * SLOWDOWN}s", "--timeout", f"{60 * SLOWDOWN}s"]


class Job:
    def __init__(self, name: str, folder: Path, cpu_seconds: int) -> None:
        self.model, self._column, self._words, self._speed, self._flags = JOBS[name]
        self.folder = folder
        self._random = random.Random(1)
        folder.mkdir()
        self.rows = self.write("rows.csv", cpu_seconds)

    def write(self, file: str, cpu_seconds: float) -> int:
        """Writes distinct passages, and returns their number."""
        words = CORPUS.read_text().split()
        starts = self._random.sample(range(len(words) - self._words), round(cpu_seconds * self._speed))
        with (self.folder / file).open("w", newline="") as table:
            csv.writer(table).writerows([[self._column], *([" ".join(words[i : i + self._words])] for i in starts)])
        return len(starts)

    def predict(self, file: str, cores: float | None = None) -> Run:
        return run(self.folder / "local", ["predict", self.model, file, "--out", f"local-{file}", *self._flags], cores)

    def infer(self, file: str, out: str) -> list[str]:
        return ["infer", "--model", self.model, "--input", file, "--out", out, "--budget", "100", *self._flags, *TIMERS]


def disturb(network: Network, seconds: float) -> None:
    network.workers[0].limit(CORES / 3)
    killer = threading.Timer(seconds, network.workers[1].kill)
    network.callback(killer.cancel)
    killer.start()


def measure_part(job: Job, local: Run, workers: int, variant: str) -> dict[str, float]:
    folder = job.folder / f"{workers}{variant}"
    folder.mkdir()
    local_seconds = local.cpu_seconds / CORES
    with Network(folder) as network:
        network.start(job.model)
        network.grow(workers)
        if variant != "cold":
            job.write("warm-up.csv", 10 * workers)
            network.buy(job.infer("../warm-up.csv", "warm-up.csv"))
        started = sum(worker.cpu_seconds() for worker in network.workers) / workers
        command = job.infer("../rows.csv", "bought.csv")
        estimate = network.buy([*command[: -len(TIMERS)], "--estimate", "--machines", str(workers)]).result
        faults = [partial(disturb, network, local_seconds / workers / 3)] if variant == "faults" else []
        bought, used = network.measure(command, *faults)
    if not filecmp.cmp(folder / "bought.csv", job.folder / "local-rows.csv", shallow=False):
        sys.exit("infer and predict wrote different files")
    if used["QuotaShare"] < MIN_QUOTA_SHARE:
        sys.exit(f"the host gave only {used['QuotaShare']:.0%} of a quota; measure on an idle machine")
    return {
        **used,
        "Speedup": local_seconds / bought.seconds,
        "CpuRatio": sum(value for key, value in used.items() if key.endswith("CpuSeconds")) / local.cpu_seconds,
        "MachineSeconds": bought.seconds / SLOWDOWN,
        # The estimate is for machines with one whole core.
        "EstimateRatio": estimate["networkSeconds"] / (bought.seconds * CORES),
        "WorkerStartCpuSeconds": started,
    }


def main(scratch: str, seconds: str, *parts: str) -> None:
    if not CORPUS.exists():
        sys.exit(f"{CORPUS} is missing; see Test data in CONTRIBUTING.md")
    figures: dict[str, float] = {}
    for name in dict.fromkeys(part.split("-")[0] for part in parts):
        job = Job(name, Path(scratch) / name, 150 * int(seconds))
        job.write("short.csv", 3 * int(seconds))
        # The first run may download the model.
        job.predict("short.csv")
        converted = job.predict("short.csv").cpu_seconds / CORES
        figures[f"{name}ConversionRatio"] = job.predict("short.csv", CORES).seconds / converted
        local = job.predict("rows.csv")
        figures |= {f"{name}Rows": job.rows, f"{name}LocalCpuSeconds": local.cpu_seconds}
        for part in parts:
            kind, workers, variant = (part + "-").split("-")[:3]
            if kind == name:
                print(f"{json.dumps(figures)}\nmeasuring {part}", file=sys.stderr)
                measured = measure_part(job, local, int(workers), variant)
                figures |= {f"{name}{workers}{variant.title()}{key}": value for key, value in measured.items()}
    print(json.dumps(figures))


if __name__ == "__main__":
    main(*sys.argv[1:])
