"""Times the Python SDK on the penguins for "autonet bench python", and prints the figures as JSON.

Usage: sdk_benchmark.py compare SCRATCH CHECKOUT [BASELINE]
"""

import json
import os
import shutil
import statistics
import subprocess
import sys
import time
import warnings
from collections.abc import Callable
from pathlib import Path

PENGUINS = Path(__file__).resolve().parents[3] / "examples/penguins.csv"
RUNS = 3
LATER_CALLS = 5


def sample(part: str) -> dict[str, object]:
    """Runs in a new Python, so the first call includes the start of the program. Imports are not timed."""
    import autonet
    import pandas as pd
    from sklearn.model_selection import cross_val_score

    warnings.simplefilter("ignore", autonet.AutonetWarning)
    X = pd.read_csv(PENGUINS)
    y = X.pop("species")
    results = []

    def timed(call: Callable[[], pd.Series]) -> float:
        start = time.perf_counter()
        results.append(call().tolist())
        return time.perf_counter() - start

    if part == "folds":
        estimator = autonet.AutonetClassifier()
        seconds = {"crossValidation": timed(lambda: cross_val_score(estimator, X, y, cv=5, error_score="raise"))}
    else:
        model = autonet.load("model")
        first, second, *later = (timed(lambda: model.predict(X)) for _ in range(2 + LATER_CALLS))
        seconds = {"firstPredict": first, "secondPredict": second, "laterPredict": statistics.median(later)}
    return {"seconds": seconds, "results": results}


class Contender:
    """A checkout's program with its own SDK."""

    def __init__(self, checkout: Path, folder: Path) -> None:
        self.folder = folder
        self.program = checkout / "autonet"
        self.seconds: dict[str, list[float]] = {}
        self.results: list[object] = []
        # A copy, because the build writes into the sources.
        for part in ("sdk/python", "src/main/proto"):
            shutil.copytree(checkout / part, folder / part)
        self.run(sys.executable, "-m", "pip", "install", "-q", "--no-deps", "--target=installed", "./sdk/python")
        self.run(self.program, "--version")  # Builds, and archives the classes.
        self.run(self.program, "train", PENGUINS, "--label=species", "--model=auto")

    def run(self, *words: str | Path) -> bytes:
        variables = {"AUTONET_PROGRAM": str(self.program), "PYTHONPATH": str(self.folder / "installed")}
        return subprocess.check_output(words, cwd=self.folder, env=os.environ | variables)

    def measure(self, part: str) -> None:
        measured = json.loads(self.run(sys.executable, Path(__file__).resolve(), part))
        self.results.append(measured["results"])
        for name, seconds in measured["seconds"].items():
            self.seconds.setdefault(name, []).append(seconds)


def compare(scratch: Path, *checkouts: Path) -> dict[str, object]:
    contenders = [Contender(checkout, scratch / str(index)) for index, checkout in enumerate(checkouts)]
    for part in ("predict", "folds") * RUNS:
        for contender in contenders:
            contender.measure(part)
    own, *baselines = contenders
    figures: dict[str, object] = {f"{name}Seconds": statistics.median(times) for name, times in own.seconds.items()}
    for baseline in baselines:
        figures["sameResults"] = baseline.results == own.results
        for name, times in baseline.seconds.items():
            figures[f"{name}BaselineSeconds"] = statistics.median(times)
            figures[f"{name}Speedup"] = statistics.median(times) / statistics.median(own.seconds[name])
    return figures


if __name__ == "__main__":
    mode, *paths = sys.argv[1:]
    print(json.dumps(compare(*(Path(path).resolve() for path in paths)) if mode == "compare" else sample(mode)))
