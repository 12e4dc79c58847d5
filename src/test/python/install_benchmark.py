"""Times pip and the first penguins model, for Autonet's wheels and for pandas, scikit-learn and LightGBM.

Usage: install_benchmark.py SCRATCH SECONDS

Both start from an empty virtual environment and an empty cache, with all wheels on the disk. They take turns until
the seconds are over, with pip's defaults and with --no-compile. Prints the medians as JSON.
"""

import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
import venv
from collections import defaultdict
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[3]
DATA = [CHECKOUT / "examples/penguins.csv", "--label=species"]
PEER = ["pandas", "scikit-learn", "lightgbm"]
PIP = [sys.executable, "-m", "pip"]

# The class archive is written after the first command has ended, and would only slow the next measurement.
ENVIRONMENT = {"PATH": os.defpath, "LANG": "C.UTF-8", "PIP_CONFIG_FILE": os.devnull, "AUTONET_CLASS_ARCHIVE": "off"}


def timed(home: Path, *command: str | Path) -> float:
    start = time.perf_counter()
    environment = {**ENVIRONMENT, "HOME": str(home)}
    done = subprocess.run(command, cwd=home, env=environment, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(f"{done.stdout}{done.stderr}{command[0]} ended with status {done.returncode}")
    return time.perf_counter() - start


def cpu_seconds() -> float:
    """Of all child processes that have ended."""
    used = os.times()
    return used.children_user + used.children_system


def measure(scratch: Path, packages: list[str], ours: bool) -> dict[str, float]:
    with tempfile.TemporaryDirectory(dir=scratch) as name:
        home = Path(name)
        venv.create(home / "env", symlinks=True)
        python = home / "env/bin/python"
        local = ["--no-index", f"--find-links={scratch}/others"]
        before = cpu_seconds()
        install = timed(home, *PIP, "--python", python, "install", *local, *packages)
        if ours:
            train = timed(home, home / "env/bin/autonet", "train", *DATA, "--model=auto")
        else:
            train = timed(home, python, CHECKOUT / "docs/baseline.py", *DATA)
        cpu = cpu_seconds() - before
        return {"PipSeconds": install, "TrainSeconds": train, "Seconds": install + train, "CpuSeconds": cpu}


def main(scratch: Path, seconds: int) -> None:
    release = [CHECKOUT / "deploy/release", "--wheels", scratch / "wheels", "--no-pytorch"]
    wheels = subprocess.check_output(release, text=True).splitlines()
    download = ["download", "-q", "--only-binary=:all:", f"--dest={scratch}/others"]
    subprocess.run([*PIP, *download, *wheels, *PEER], stdout=sys.stderr, check=True)
    samples = defaultdict(list)
    deadline = time.monotonic() + seconds
    while not samples or time.monotonic() < deadline:
        for mode, flags in {"": [], "NoCompile": ["--no-compile"]}.items():
            for side, packages in {"autonet": wheels, "lightgbm": PEER}.items():
                for figure, value in measure(scratch, flags + packages, side == "autonet").items():
                    samples[side + mode + figure].append(value)
    figures = {name: statistics.median(values) for name, values in samples.items()}
    figures["ratio"] = figures["autonetSeconds"] / figures["lightgbmSeconds"]
    figures["noCompileRatio"] = figures["autonetNoCompileSeconds"] / figures["lightgbmNoCompileSeconds"]
    figures["runs"] = len(samples["autonetSeconds"])
    print(json.dumps(figures))


if __name__ == "__main__":
    main(Path(sys.argv[1]).absolute(), int(sys.argv[2]))
