"""Measures the whole `train --model auto` on a generated CSV file beside pandas and LightGBM, and prints JSON figures.

Both sides read the same training and test files, stop early on rows that they hold out, score the test rows and save a model.
Each step is a child process, because a child's peak memory is never reported as less than its parent's.
"""

import argparse
import json
import os
import subprocess
import sys
import time
from pathlib import Path
from typing import NamedTuple

HERE = Path(__file__).resolve().parent
RSS_UNITS_PER_MEGABYTE = 2**20 if sys.platform == "darwin" else 2**10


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


def measure(folder: Path, rows: int) -> dict[str, float]:
    launcher = HERE.parents[2] / "autonet"
    peer = (sys.executable, HERE / "large_job_peer.py")
    run(folder, *peer, "generate", str(rows))
    # Makes the class archive, if it is still missing.
    run(folder, launcher, "--version")
    own = run(folder, launcher, "train", "train.csv", "--label=label", "--test=test.csv", "--model=auto", "--json")
    other = run(folder, *peer, "train")
    ours = own.figures | {"LogLoss": json.loads(own.output)["metrics"]["logLoss"]}
    theirs = other.figures | {"LogLoss": json.loads(other.output)["logLoss"]}
    ratios = {"Ratio": "Seconds", "MemoryRatio": "PeakMegabytes", "LossRatio": "LogLoss"}
    return (
        {"largeJobRows": float(rows)}
        | {f"largeJob{name}": value for name, value in ours.items()}
        | {f"lightgbmLargeJob{name}": value for name, value in theirs.items()}
        | {f"largeJob{name}": ours[figure] / theirs[figure] for name, figure in ratios.items()}
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="an empty folder for the tables and models")
    parser.add_argument("--rows", type=int, default=1_000_000)
    options = parser.parse_args()
    print(json.dumps(measure(options.folder, options.rows)))


if __name__ == "__main__":
    main()
