"""The LightGBM side of `autonet bench train --part trees`, on one thread.

For the line "fit" it bins the table beside this script, grows 100 trees and prints the
processor time in seconds. For the next line it prints their log loss on that table.
"""

import importlib
import sys
import time
from pathlib import Path
from typing import Any

import numpy as np

ROWS, NUMBERS, CATEGORIES = 1_000_000, 12, 6
BLOCK_ROWS = 10_000
SETTINGS = {
    "objective": "binary",
    "lambda_l2": 1,
    "max_cat_to_onehot": 256,
    "num_threads": 1,
    # The faster layout for this table. Otherwise a short, noisy timing chooses one.
    "force_row_wise": True,
    "verbose": -1,
}


def read_table() -> tuple[Any, Any]:
    path = Path(__file__).with_name("table.bin")
    row = np.dtype([("y", ">i4"), ("x", ">f4", NUMBERS), ("codes", ">u2", CATEGORIES)])
    inputs = np.empty((ROWS, NUMBERS + CATEGORIES), np.float32)
    labels = np.empty(ROWS, np.float32)
    # Reading the whole file at once would take about as much memory as the fit.
    for start in range(0, ROWS, BLOCK_ROWS):
        offset = path.stat().st_size - (ROWS - start) * row.itemsize
        rows = np.fromfile(path, row, BLOCK_ROWS, offset=offset)
        block = slice(start, start + BLOCK_ROWS)
        inputs[block, :NUMBERS] = np.where(rows["x"] == 0, np.nan, rows["x"])
        inputs[block, NUMBERS:] = rows["codes"]
        labels[block] = rows["y"]
    return inputs, labels


def main() -> None:
    # LightGBM imports these if they are installed, which would count as its memory.
    blocked: dict[str, Any] = dict.fromkeys(["pandas", "sklearn", "pyarrow"])
    sys.modules.update(blocked)
    lightgbm = importlib.import_module("lightgbm")
    inputs, labels = read_table()
    print(lightgbm.__version__, flush=True)
    sys.stdin.readline()
    start = time.process_time()
    categorical = list(range(NUMBERS, NUMBERS + CATEGORIES))
    table = lightgbm.Dataset(inputs, labels, categorical_feature=categorical)
    model = lightgbm.train(SETTINGS, table, 100, keep_training_booster=True)
    print(time.process_time() - start, flush=True)
    sys.stdin.readline()
    print(model.eval_train()[0][2], flush=True)


if __name__ == "__main__":
    main()
