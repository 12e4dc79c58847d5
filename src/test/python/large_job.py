"""Measures the whole `train --model auto` on generated CSV files beside pandas and LightGBM, and prints JSON figures.

Both sides read the same training and test files, stop early on rows that they hold out, score the test rows and save a model.
Each step is a child process, because a child's peak memory is never reported as less than its parent's.
The folder keeps the tables and each side's figures until their script or the build changes, so an interrupted run continues.
"""

import argparse
import hashlib
import json
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
RSS_UNITS_PER_MEGABYTE = 2**20 if sys.platform == "darwin" else 2**10

# The training rows of each function in large_job_tables.py.
ROWS = {"mixed": 500_000, "products": 1_000_000, "categorical": 200_000, "wide": 100_000, "rare": 300_000}
TEST_ROWS = 50_000
RATIOS = {"Ratio": "Seconds", "WallRatio": "WallSeconds", "MemoryRatio": "PeakMegabytes", "LossRatio": "Loss"}


class Run(NamedTuple):
    output: str
    figures: dict[str, float]


def run(folder: Path, *command: str | Path) -> Run:
    """Runs a command to its end. CPU time and peak resident memory include its threads and children."""
    start = time.perf_counter()
    with (folder / "output.json").open("w+") as output, subprocess.Popen(command, cwd=folder, stdout=output) as child:
        _, status, usage = os.wait4(child.pid, 0)
        if status != 0:
            sys.exit(f"{command[0]} {command[1]} failed")
        output.seek(0)
        return Run(
            output.read(),
            {
                "Seconds": usage.ru_utime + usage.ru_stime,
                "WallSeconds": time.perf_counter() - start,
                "PeakMegabytes": usage.ru_maxrss / RSS_UNITS_PER_MEGABYTE,
            },
        )


def digest(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest()[:8]


def generate(root: Path, name: str, rows: int) -> Path:
    script = HERE / "large_job_tables.py"
    folder = root / f"{name}-{rows}-{digest(script)}"
    if not folder.exists():
        unfinished = root / "unfinished"
        unfinished.mkdir(parents=True, exist_ok=True)
        run(unfinished, sys.executable, script, name, str(rows), str(min(TEST_ROWS, rows // 2)))
        unfinished.rename(folder)
    return folder


def train(tables: Path, side: str, *command: str | Path) -> dict[str, float]:
    """Runs a side's command in an empty folder beside the tables, unless its figures are there."""
    kept = tables / f"{side}.json"
    if kept.exists():
        print(f"reusing {kept}; delete it to measure again", file=sys.stderr)
    else:
        folder = tables / side
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        for name in ("train.csv", "test.csv"):
            os.link(tables / name, folder / name)
        result = run(folder, *command)
        metrics = json.loads(result.output)["metrics"]
        kept.write_text(json.dumps(result.figures | {"Loss": metrics["rmse" if "rmse" in metrics else "logLoss"]}))
        shutil.rmtree(folder)
    figures: dict[str, float] = json.loads(kept.read_text())
    return figures


def measure(tables: Path, checkout: Path) -> dict[str, float]:
    launcher, peer = checkout / "autonet", HERE / "large_job_peer.py"
    # Builds and archives classes now, instead of in the timed run.
    run(tables, launcher, "--version")
    build = (checkout / "target/run/newest").read_text().strip()
    # Likewise, Python compiles its modules now.
    run(tables, sys.executable, "-c", "import runpy, sys; runpy.run_path(sys.argv[1])", peer)
    arguments = ("train", "train.csv", "--label=label", "--test=test.csv", "--model=auto", "--json")
    ours = train(tables, f"autonet-{build}", launcher, *arguments)
    theirs = train(tables, f"lightgbm-{digest(peer)}", sys.executable, peer)
    return (
        ours
        | {f"Lightgbm{name}": value for name, value in theirs.items()}
        | {name: ours[figure] / theirs[figure] for name, figure in RATIOS.items()}
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="for the tables and figures")
    parser.add_argument("tables", nargs="*", help=f"some of {', '.join(ROWS)}; all by default")
    parser.add_argument("--scale", type=float, default=1, help="multiplies each table's rows")
    parser.add_argument("--checkout", type=Path, default=HERE.parents[2], help="whose program is measured")
    options = parser.parse_args()
    if unknown := set(options.tables) - set(ROWS):
        parser.error(f"there is no table {', '.join(unknown)}; choose from {', '.join(ROWS)}")
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    os.environ["PYTHONPYCACHEPREFIX"] = str(options.folder.resolve() / "bytecode")
    results = {}
    for name in options.tables or ROWS:
        rows = round(ROWS[name] * options.scale)
        results[name] = {"Rows": rows} | measure(generate(options.folder.resolve(), name, rows), options.checkout.resolve())
        print(name, *(f"{key} {value:.4g}" for key, value in results[name].items()), sep="  ", file=sys.stderr)
    figures = {f"large{name.title()}{key}": value for name in results for key, value in results[name].items()}
    for ratio in RATIOS:
        values = [result[ratio] for result in results.values()]
        figures |= {f"largeJob{ratio}Min": min(values), f"largeJob{ratio}Max": max(values)}
    print(json.dumps(figures))


if __name__ == "__main__":
    main()
