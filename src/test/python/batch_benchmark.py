"""Times purchases on emulated machines, from command to file, beside a local run on one such machine.

Usage: batch_benchmark.py FOLDER SECONDS PART...

A part is JOB-WORKERS, such as embed-8. Its workers have served the model before and must load it again; with the suffix
-cold they must also download it. With -faults, one is three times slower, and another is killed after about a third of
the job. A job for 16 workers takes one core about 150 times SECONDS, one for 8 half of that, and one with -small 4 times
SECONDS. The baseline runs without a quota, and its CPU time is converted; a small run with a quota checks that conversion.

Prints the figures as JSON, and those of each part also to stderr. After a failed part the others still run.
FOLDER keeps the baselines and finished parts. A later run measures only what is missing, and prints them all.
"""

import json
import signal
import subprocess
import sys
import threading
import traceback
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from functools import partial
from pathlib import Path

from batch_jobs import CORPUS, ENCODER, JOBS, Job, Labelling, Training
from batch_network import (
    CORES,
    LAUNCHER,
    PATIENCE_SECONDS,
    SLOWDOWN,
    Network,
    Run,
    emptied,
    run,
)

MIN_QUOTA_SHARE = 0.95
# In CPU seconds for each of SECONDS.
WORK_PER_WORKER = 150 / 16
SMALL_WORK = 4
WARM_UP_SECONDS = 15
# The head's training has timeouts that cannot be slowed. From this line on, it is timed as the baseline is.
END_OF_PURCHASE = "closed the tab"

FAILURES = (OSError, RuntimeError, LookupError, ValueError, TypeError)

Figures = dict[str, float]


@dataclass
class Part:
    name: str
    workers: int
    variant: str
    rows: int

    @staticmethod
    def parse(name: str, seconds: int) -> "Part":
        job, workers, variant = (name + "-").split("-")[:3]
        work = SMALL_WORK if variant == "small" else WORK_PER_WORKER * int(workers)
        return Part(name, int(workers), variant, JOBS[job].rows(work * seconds))


def save(file: Path, value: object) -> None:
    draft = file.with_suffix(".tmp")
    draft.write_text(json.dumps(value))
    draft.replace(file)


def finish(job: Job, machine: Path, first: Run, cores: float | None) -> Run:
    """Adds the training that follows a labelling. It runs without a quota, and its CPU time is converted."""
    if not isinstance(job, Labelling):
        return first
    # Downloads the encoder, and unpacks libraries.
    run(machine, ["predict", ENCODER, str(job.write(machine.parent, 1)), "--out", "one.csv"])
    later = run(machine, job.training(Path(first.result["file"])))
    return Run(first.seconds + later.cpu_seconds / (cores or 1), first.cpu_seconds + later.cpu_seconds, first.result)


def run_locally(job: Job, parent: Path, rows: int, cores: float | None = None) -> Run:
    """Runs the job on one machine, unless that run is saved."""
    folder = parent / f"{'limited' if cores else 'local'}-{rows}"
    saved = folder / "run.json"
    if not saved.exists():
        print(f"measuring {parent.name} {folder.name}", file=sys.stderr)
        machine = emptied(folder) / folder.name
        # Downloads the model and unpacks libraries, as the buyer's warm-up does.
        run(machine, ["predict", job.model, str(job.write(folder, 1)), "--out", "one.csv"])
        first = run(machine, job.local(job.write(folder, rows), folder / "result"), cores)
        save(saved, asdict(finish(job, machine, first, cores)))
    return Run(**json.loads(saved.read_text()))


class Baseline:
    """Local runs of a job's smallest and largest file. The CPU time of a size between them is interpolated."""

    def __init__(self, job: Job, folder: Path, small: int, large: int) -> None:
        self._sizes = small, large
        self.figures: Figures = {}
        self._small = self.large = run_locally(job, folder, small)
        if large > small:
            with ThreadPoolExecutor() as pool:
                limited = pool.submit(run_locally, job, folder, small, CORES)
                self.large = run_locally(job, folder, large)
            self.figures["ConversionRatio"] = limited.result().seconds * CORES / self._small.cpu_seconds
        self.figures |= {"Rows": large, "LocalCpuSeconds": self.large.cpu_seconds}

    def cpu_seconds(self, rows: int) -> float:
        small, large = self._sizes
        share = (rows - small) / max(1, large - small)
        return (1 - share) * self._small.cpu_seconds + share * self.large.cpu_seconds


def disturb(network: Network, seconds: float) -> None:
    network.workers[0].limit(CORES / 3)
    killer = threading.Timer(seconds, network.workers[1].kill)
    network.callback(killer.cancel)
    killer.start()


def prepare(job: Job, part: Part, network: Network) -> None:
    """Adds the missing workers, and lets them download the model and compile its code on other rows."""
    added = network.grow(part.workers)
    if added and part.variant != "cold":
        file = job.write(network.folder, job.rows(WARM_UP_SECONDS * len(added)), seed=1 + part.workers)
        only = [] if isinstance(job, Training) else ["--provider", ",".join(added)]
        network.buy([*job.purchase(network.published, file, network.folder / f"warm-up-{part.workers}"), *only])
        network.wait_until_joined()


def measure_part(job: Job, part: Part, network: Network, baseline: Baseline) -> Figures:
    prepare(job, part, network)
    file = job.write(network.folder, part.rows)
    local = baseline.cpu_seconds(part.rows)
    ideal_seconds = local / CORES / part.workers
    trains = isinstance(job, Training)
    asking = [*job.infer(network.published, file), "--estimate", "--machines", str(part.workers)]
    # The estimate times a sample, so it needs a quiet host. A late worker may still join meanwhile.
    network.wait_until_left()
    estimate = None if trains else network.buy(asking).result["networkSeconds"]
    network.wait_until_left()
    bought, used = network.measure(
        job.purchase(network.published, file, network.folder / f"bought-{part.name}"),
        PATIENCE_SECONDS + 2 * ideal_seconds,
        END_OF_PURCHASE if trains else None,
        partial(disturb, network, ideal_seconds / 3) if part.variant == "faults" else None,
    )
    purchase_seconds = bought.seconds
    bought = finish(job, network.folder / "owner", bought, CORES)
    used["BuyerCpuSeconds"] = bought.cpu_seconds
    figures = {
        **used,
        "Rows": part.rows,
        "Speedup": local / CORES / bought.seconds,
        "CpuRatio": sum(used[f"{who}CpuSeconds"] for who in ("Buyer", "Node", "Workers")) / local,
        "MachineSeconds": bought.seconds / SLOWDOWN,
        "LocalMachineSeconds": local / CORES / SLOWDOWN,
        "PassesPerRow": 1 + job.further_rows(bought) / part.rows,
    }
    if estimate:
        # The estimate is for machines with one whole core.
        figures["EstimateRatio"] = estimate / (purchase_seconds * CORES)
    if not job.agrees(baseline.large, bought, part.rows):
        raise RuntimeError(f"the bought and the local result differ; discarded {figures}")
    if used["QuotaShare"] < MIN_QUOTA_SHARE:
        raise RuntimeError(f"the host gave too little of a quota, so measure on an idle one; discarded {figures}")
    return figures


def break_even(small: Figures, large: Figures) -> Figures:
    """The size from which the network wins, if both times are linear between two measured sizes."""
    loss, later_loss = (each["MachineSeconds"] - each["LocalMachineSeconds"] for each in (small, large))
    if later_loss >= min(0, loss):
        return {}
    share = loss / (loss - later_loss)
    return {f"BreakEven{key}": small[key] + share * (large[key] - small[key]) for key in ("Rows", "MachineSeconds")}


def measure_job(name: str, parts: list[Part], folder: Path, seconds: int) -> None:
    """Saves the figures of the baseline and of each part. Successive parts share a growing network where they can."""
    job = JOBS[name]
    large = max(part.rows for part in parts)
    small = large if isinstance(job, (Training, Labelling)) else job.rows(SMALL_WORK * seconds)
    if large > small:
        # The same size whichever parts are named, so that later runs share it.
        large = max(large, Part.parse(f"{name}-16", seconds).rows)
    baseline = Baseline(job, folder / name, small, large)
    if large >= load(folder).get(name, {}).get("Rows", 0):
        record(folder, name, baseline.figures)
    with Network() as network:
        reusable = False
        for part in parts:
            print(f"measuring {part.name}", file=sys.stderr)
            try:
                if not reusable or part.variant == "cold" or len(network.workers) > part.workers:
                    network.restart(folder / name / part.name, job.model)
                record(folder, part.name, measure_part(job, part, network, baseline))
                reusable = part.variant != "faults"
            except FAILURES:
                print(traceback.format_exc(), network.last_lines(), file=sys.stderr)
                reusable = False


def record(folder: Path, name: str, figures: Figures) -> None:
    save(folder / f"{name}.json", figures)
    print(flatten({name: figures}), file=sys.stderr)


def load(folder: Path) -> dict[str, Figures]:
    results: dict[str, Figures] = {file.stem: json.loads(file.read_text()) for file in sorted(folder.glob("*.json"))}
    for name, figures in results.items():
        if small := results.get(f"{name}-small"):
            figures.update(break_even(small, figures))
    return results


def flatten(results: dict[str, Figures]) -> str:
    """JSON with keys such as embed16SmallSpeedup."""
    prefixes = {name: name[0] + name.title().replace("-", "")[1:] for name in results}
    return json.dumps({prefixes[name] + key: value for name in results for key, value in results[name].items()})


def main(root: str, seconds: str, *names: str) -> None:
    if not CORPUS.exists():
        sys.exit(f"{CORPUS} is missing; see Test data in CONTRIBUTING.md")
    folder = Path(root).resolve() / f"{seconds}s"
    if kept := load(folder):
        print(f"reusing {', '.join(kept)} from {folder}; delete it to measure them again", file=sys.stderr)
    missing = [name for name in names if name not in kept]
    # Ends the machines too.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    # Builds and archives classes now, instead of beside a timed run.
    subprocess.run([LAUNCHER, "--version"], stdout=sys.stderr, check=True)
    for job in dict.fromkeys(name.split("-")[0] for name in missing):
        parts = [Part.parse(name, int(seconds)) for name in missing if name.startswith(f"{job}-")]
        try:
            measure_job(job, parts, folder, int(seconds))
        except FAILURES:
            traceback.print_exc()
    results = load(folder)
    if failed := [name for name in names if name not in results]:
        sys.exit(f"{', '.join(failed)} failed; the other figures are\n{flatten(results)}")
    print(flatten(results))


if __name__ == "__main__":
    main(*sys.argv[1:])
