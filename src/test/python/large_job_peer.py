"""The baseline of large_job.py: pandas and LightGBM on train.csv and test.csv. Prints the test's log loss or RMSE."""

import json

import lightgbm
import pandas as pd
from sklearn.metrics import log_loss, root_mean_squared_error
from sklearn.model_selection import train_test_split

PATIENCE = 50


def read(path: str) -> tuple[pd.DataFrame, pd.Series]:
    rows = pd.read_csv(path)
    rows = rows.astype(dict.fromkeys(rows.select_dtypes(exclude="number").columns, "category"))
    return rows, rows.pop("label")


def train() -> None:
    """LightGBM's defaults with early stopping on a tenth of the rows. One thread takes the least CPU time."""
    inputs, held_inputs, labels, held_labels = train_test_split(*read("train.csv"), test_size=0.1, random_state=1)
    values = pd.api.types.is_numeric_dtype(labels)
    model = (lightgbm.LGBMRegressor if values else lightgbm.LGBMClassifier)(n_estimators=5_000, n_jobs=1, verbose=-1)
    model.fit(inputs, labels, eval_set=[(held_inputs, held_labels)], callbacks=[lightgbm.early_stopping(PATIENCE, verbose=False)])
    model.booster_.save_model("lightgbm.txt")
    test_inputs, test_labels = read("test.csv")
    if values:
        metrics = {"rmse": root_mean_squared_error(test_labels, model.predict(test_inputs))}
    else:
        metrics = {"logLoss": log_loss(test_labels, model.predict_proba(test_inputs))}
    print(json.dumps({"metrics": metrics, "rounds": model.best_iteration_}))


if __name__ == "__main__":
    train()
