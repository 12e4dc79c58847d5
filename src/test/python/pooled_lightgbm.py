"""LightGBM on the pooled rows of a federation: pooled_lightgbm.py TRAIN TEST LABEL SEED.

Prints two test errors, RMSE or log loss: with the default settings, and with those of
CANDIDATES that do best on a held-out tenth of TRAIN. That tenth also stops the training.
"""

import sys
from typing import Any

import lightgbm
import numpy as np
import pandas as pd

DATES = ("arrival_date", "time_hour")
SMOOTH = {
    "feature_fraction_bynode": 0.5,
    "lambda_l2": 5,
    "min_data_in_leaf": 5,
    "max_cat_to_onehot": 256,
}
CANDIDATES: list[dict[str, Any]] = [
    {},
    SMOOTH,
    {**SMOOTH, "num_leaves": 8},
    {**SMOOTH, "extra_trees": True},
]


def encode(column: Any) -> Any:
    if column.name in DATES:
        return pd.to_datetime(column, utc=True).astype("int64").astype(float)
    return column if pd.api.types.is_numeric_dtype(column) else column.astype("category")


def error(predicted: Any, labels: Any, classes: int) -> float:
    if classes == 0:
        return float(np.sqrt(np.mean((predicted - labels) ** 2)))
    if classes == 2:
        predicted = np.column_stack([1 - predicted, predicted])
    return float(-np.log(predicted[np.arange(len(labels)), labels]).mean())


def main(train: str, test: str, label: str, seed: str) -> None:
    parts = [pd.read_csv(train), pd.read_csv(test)]
    inputs = pd.concat(parts, ignore_index=True).apply(encode)
    target = inputs.pop(label)
    classes = len(target.cat.categories) if target.dtype == "category" else 0
    labels = (target.cat.codes if classes else target).to_numpy()
    known = len(parts[0])
    held_out = np.random.default_rng(int(seed)).random(known) < 0.1
    splits = np.flatnonzero(~held_out), np.flatnonzero(held_out)
    common = {
        "objective": {0: "l2", 2: "binary"}.get(classes, "multiclass"),
        "num_class": classes if classes > 2 else 1,
        "early_stopping_round": 30,
        "num_threads": 1,
        "force_row_wise": True,
        "verbose": -1,
    }
    models = []
    for settings in CANDIDATES:
        fit, stop = (lightgbm.Dataset(inputs.iloc[rows], labels[rows]) for rows in splits)
        models.append(lightgbm.train(common | settings, fit, 1000, [stop]))
    tuned = min(models, key=lambda model: min(model.best_score["valid_0"].values()))
    for model in (models[0], tuned):
        print(error(model.predict(inputs.iloc[known:], num_threads=1), labels[known:], classes))


if __name__ == "__main__":
    main(*sys.argv[1:])
