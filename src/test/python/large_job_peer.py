"""The steps of large_job.py that need pandas: `generate ROWS` writes train.csv and test.csv, and `train` is the baseline."""

import json
import sys

import lightgbm
import numpy as np
import pandas as pd
from sklearn.metrics import log_loss
from sklearn.model_selection import train_test_split

NUMBERS = 20
CATEGORIES = (2, 5, 10, 20, 50, 200)
PATIENCE = 50


def table(rows: int, seed: int) -> pd.DataFrame:
    """Two classes whose odds depend on every column and on some pairs. Every fourth numeric column has missing values."""
    random = np.random.default_rng(seed)
    numbers = random.standard_normal((NUMBERS, rows))
    signal = np.zeros(rows)
    columns = {}
    for i, values in enumerate(numbers):
        signal += values * numbers[i - 1] / 2 if i % 3 == 2 else np.sin(values + i)
        missing = random.random(rows) < (0.1 if i % 4 == 0 else 0)
        columns[f"x{i}"] = np.where(missing, np.nan, values.round(4))
    for i, count in enumerate(CATEGORIES):
        codes = random.integers(1 + random.integers(count, size=rows))
        signal += np.sin(codes + i) / 2
        columns[f"c{i}"] = np.array([f"kind{code}" for code in range(count)])[codes]
    columns["label"] = np.where(signal > random.standard_normal(rows), "yes", "no")
    return pd.DataFrame(columns)


def read(path: str) -> tuple[pd.DataFrame, pd.Series]:
    rows = pd.read_csv(path)
    rows = rows.astype(dict.fromkeys(rows.select_dtypes(exclude="number").columns, "category"))
    return rows, rows.pop("label")


def train() -> None:
    """LightGBM's defaults with early stopping on a tenth of the rows. One thread takes the least CPU time."""
    inputs, held_inputs, labels, held_labels = train_test_split(*read("train.csv"), test_size=0.1, random_state=1)
    model = lightgbm.LGBMClassifier(n_estimators=5_000, n_jobs=1, verbose=-1)
    model.fit(inputs, labels, eval_set=[(held_inputs, held_labels)], callbacks=[lightgbm.early_stopping(PATIENCE, verbose=False)])
    model.booster_.save_model("lightgbm.txt")
    test_inputs, test_labels = read("test.csv")
    print(json.dumps({"logLoss": log_loss(test_labels, model.predict_proba(test_inputs)), "trees": model.best_iteration_}))


if __name__ == "__main__":
    if sys.argv[1] == "generate":
        table(int(sys.argv[2]), seed=1).to_csv("train.csv", index=False)
        table(int(sys.argv[2]) // 20, seed=2).to_csv("test.csv", index=False)
    else:
        train()
