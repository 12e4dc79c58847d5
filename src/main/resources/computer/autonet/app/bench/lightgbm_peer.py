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
SETTINGS = {
    "objective": "binary",
    "lambda_l2": 1,
    "max_cat_to_onehot": 256,
    "num_threads": 1,
    "verbose": -1,
}


def read_table() -> tuple[Any, Any]:
    path = Path(__file__).with_name("table.bin")
    row = np.dtype([("y", ">i4"), ("x", ">f4", NUMBERS), ("codes", ">u2", CATEGORIES)])
    rows = np.fromfile(path, row, offset=path.stat().st_size - ROWS * row.itemsize)
    inputs = np.empty((ROWS, NUMBERS + CATEGORIES), np.float32)
    inputs[:, NUMBERS:] = rows["codes"]
    for column, values in enumerate(rows["x"].T):
        inputs[:, column] = np.where(values == 0, np.nan, values)
    return inputs, rows["y"].astype(np.float32)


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
