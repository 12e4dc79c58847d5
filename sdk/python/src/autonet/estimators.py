"""Estimators for scikit-learn."""

import os
import re
from numbers import Integral
from pathlib import Path
from typing import Any, Self

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from scipy import sparse
from sklearn.base import BaseEstimator, ClassifierMixin, RegressorMixin
from sklearn.utils import check_random_state
from sklearn.utils.multiclass import check_classification_targets
from sklearn.utils.validation import check_array, check_consistent_length, check_is_fitted, column_or_1d, validate_data

from .columns import column_key, column_name, unused_name
from .command import PathLike, as_list, find_program, temporary_folder
from .errors import AutonetError, warn
from .frames import MAX_COLUMNS
from .labels import survive
from .progress import Listener, Progress, listener
from .trained import TrainedModel
from .training import FIXING_OPTIONS, column_list, train

# Options that fit sets itself, or that give no model.
RESERVED_OPTIONS = ("detach", "dry_run", "estimate", "federation", "label", "out", "resume", "task")

# The program's codes for data that it cannot learn from.
DATA_CODES = ("DATASET_MALFORMED", "DATASET_TOO_SMALL")

MAX_THREADS = 64

# How the program counts the rows that only sum up others.
TOTALS = re.compile(r"(\d+ rows?) of totals left out")


class _DataError(AutonetError, ValueError):
    """Unusable data, for which scikit-learn expects a ValueError."""


class _Estimator(BaseEstimator):  # type: ignore[misc]  # scikit-learn has no type annotations.
    model_: TrainedModel

    # The values that the option task may have.
    _tasks: tuple[str, ...] = ()

    # Pickles of earlier releases lack these parameters.
    random_state: int | np.random.RandomState | None = None
    n_jobs: int | None = None

    def __init__(
        self,
        model: PathLike | None = "auto",
        *,
        progress: bool | Listener = False,
        program: PathLike | None = None,
        random_state: int | np.random.RandomState | None = None,
        n_jobs: int | None = None,
        **options: Any,
    ) -> None:
        self.model = model
        self.progress = progress
        self.program = program
        self.random_state = random_state
        self.n_jobs = n_jobs
        self._options = options

    def get_params(self, deep: bool = True) -> dict[str, Any]:
        return {**super().get_params(deep), **self._options}

    def set_params(self, **params: Any) -> Self:
        """Also takes options of train that the constructor was not given. The program checks them in fit."""
        named = self._get_param_names()
        super().set_params(**{name: value for name, value in params.items() if name in named})
        self._options = self._options | {name: value for name, value in params.items() if name not in named}
        return self

    def __sklearn_is_fitted__(self) -> bool:
        return hasattr(self, "model_")

    def __sklearn_tags__(self) -> Any:
        tags = super().__sklearn_tags__()
        inputs = tags.input_tags
        inputs.allow_nan = inputs.categorical = inputs.sparse = inputs.string = True
        return tags

    def _frame(self, X: Any, reset: bool) -> pd.DataFrame:
        """X with the column names that the model knows. As everywhere in scikit-learn, columns count by position."""
        table = X if hasattr(X, "columns") else check_array(X, dtype=None, accept_sparse=True, ensure_all_finite=False)
        validate_data(self, table, reset=reset, skip_check_array=True)
        if table.shape[1] >= MAX_COLUMNS:
            raise AutonetError(
                "DATASET_TOO_LARGE", f"X has {table.shape[1]:,} columns; select fewer than {MAX_COLUMNS:,}"
            )
        if isinstance(table, pd.DataFrame):
            frame = table
        elif hasattr(table, "columns"):
            frame = pd.DataFrame({name: np.asarray(table[name]) for name in table.columns})
        else:
            frame = pd.DataFrame(table.toarray() if sparse.issparse(table) else table).infer_objects().add_prefix("x")
        if reset:
            self._columns: list[str] = []
            keys: set[str] = set()
            for name in frame.columns:
                self._columns.append(unused_name(column_name(name) or "x", keys))
                keys.add(column_key(self._columns[-1]))
        return frame.set_axis(self._columns, axis="columns")

    def _train_options(self) -> dict[str, Any]:
        options = {name.rstrip("_"): value for name, value in self._options.items() if value is not None}
        allowed = ["task"] if options.get("task") in self._tasks else []
        if reserved := [name for name in RESERVED_OPTIONS if name in options and name not in allowed]:
            raise AutonetError(
                "OPTIONS_INVALID",
                f"an estimator does not take {reserved[0]}; use autonet.train, or model_.save(folder) after fit",
            )
        if self.model != "auto":
            options["model"] = self.model
        if isinstance(self.random_state, Integral):
            options["seed"] = int(self.random_state)
        elif self.random_state is not None:
            options["seed"] = check_random_state(self.random_state).randint(2**31 - 1)
        if self.n_jobs is not None:
            options["threads"] = _threads(self.n_jobs)
        return options

    def _fit(self, X: Any, y: NDArray[Any], y_name: object, task: str, sample_weight: Any) -> None:
        options = self._train_options()
        if hasattr(self, "model_"):
            del self.model_  # A failed fit must not leave the old model with the new columns.
        frame = self._frame(X, reset=True)
        check_consistent_length(frame, y)
        keys = set(map(column_key, frame.columns))
        label = unused_name(y_name if isinstance(y_name, str) and y_name else "y", keys)
        added = {label: y}
        if sample_weight is not None:
            if "weight" in options:
                raise AutonetError("OPTIONS_INVALID", "weight and sample_weight both weight the rows; give one")
            options["weight"] = unused_name("sample_weight", {*keys, column_key(label)})
            added[options["weight"]] = _weights(sample_weight, len(frame))
        features = _features(frame, options)
        if not any(name in options for name in FIXING_OPTIONS):
            uses = {use: column_list(options.get(use), frame) for use in ("categorical", "numeric", "ignore")}
            # The caller chose the features, so numbers count even if they look like row numbers or placeholders.
            declared = set(map(column_key, uses["categorical"] + uses["numeric"]))
            numbers = [name for name in features if _is_number(frame[name])]
            uses["numeric"] += [name for name in numbers if column_key(name) not in declared]
            uses["categorical" if task == "classification" else "numeric"].append(label)
            options |= {**uses, "task": options.get("task", task)}
        table = pd.concat([frame.reset_index(drop=True), pd.DataFrame(added)], axis="columns")
        self.model_ = self._train(table, {"label": label, **options})
        read = self.model_._columns()
        if unread := [name for name in features if column_key(name) not in read and _varies(frame[name])]:
            warn(
                f"the model does not read these columns of X: {unread}; "
                "name them in categorical, text or ignore, or convert them to numbers"
            )

    def _train(self, table: pd.DataFrame, options: dict[str, Any]) -> TrainedModel:
        show = listener(self.progress)

        def progress(event: Progress) -> None:
            show(event)
            if totals := TOTALS.search(event.text):
                warn(f"fit leaves out {totals[1]} of totals in X")

        with temporary_folder(find_program(self.program), progress) as folder:
            try:
                model: TrainedModel = train(
                    table,
                    out=Path(folder, "model"),
                    progress=progress,
                    program=self.program,
                    **{"data_dir": Path(folder, "run"), **options},
                )
            except AutonetError as error:
                if error.code in DATA_CODES:
                    raise _DataError(error.code, f"{error.detail} (n_samples={len(table)})") from None
                raise
            return model.in_memory()


def _threads(n_jobs: object) -> int:
    """As in joblib, -1 stands for all cores, and -2 for all but one."""
    if not isinstance(n_jobs, Integral) or n_jobs == 0:
        raise ValueError(f"n_jobs is {n_jobs!r}; give a number of threads, or -1 for all cores")
    count = int(n_jobs)
    return min(MAX_THREADS, count if count > 0 else max(1, (os.cpu_count() or 1) + 1 + count))


def _weights(sample_weight: Any, rows: int) -> NDArray[np.float64]:
    given = np.full(rows, sample_weight) if np.isscalar(sample_weight) else sample_weight
    weights: NDArray[np.float64] = check_array(given, ensure_2d=False, dtype=np.float64, input_name="sample_weight")
    if weights.shape != (rows,):
        raise ValueError(f"sample_weight has the shape {weights.shape}; give one number for each of the {rows} rows")
    if (weights < 0).any() or not weights.any():
        raise ValueError("sample_weight is negative, or zero in every row; give numbers from 0 up, some positive")
    return weights


def _features(frame: pd.DataFrame, options: dict[str, Any]) -> list[str]:
    """The columns to which no option gives another use."""
    others = [name for use in ("split_by", "text", "weight") for name in as_list(options.get(use))]
    keys = set(map(column_key, others + column_list(options.get("ignore"), frame)))
    return [name for name in frame.columns if column_key(name) not in keys]


def _is_number(column: pd.Series) -> bool:
    kinds = ("integer", "floating", "mixed-integer-float", "decimal", "timedelta", "timedelta64")
    return pd.api.types.infer_dtype(column, skipna=True) in kinds


def _varies(column: pd.Series) -> bool:
    return column.astype(str).nunique(dropna=False) > 1


class AutonetClassifier(ClassifierMixin, _Estimator):  # type: ignore[misc]  # As above.
    """A classifier that the autonet program trains. Further keywords are options of autonet.train.

    Attributes:
        classes_: The sorted labels.
        model_: The TrainedModel, held in memory. model_.save(folder) writes it for predict and serve.
    """

    def fit(self, X: Any, y: Any, sample_weight: Any = None) -> Self:
        labels = column_or_1d(y, warn=True)
        if pd.isna(labels).any():
            raise ValueError("y has missing values; drop those rows")
        check_classification_targets(labels)
        # column_or_1d turns pandas' nullable integers and booleans into floats.
        labels = labels.astype(getattr(getattr(y, "dtype", None), "numpy_dtype", labels.dtype))
        classes, codes = np.unique(labels, return_inverse=True)
        # Labels that the program would merge or read as missing, such as "" or "NA", are numbered instead.
        names = classes if survive(classes.tolist()) else np.arange(len(classes))
        self._fit(X, names[codes], getattr(y, "name", None), "classification", sample_weight)
        self.classes_ = classes
        self._names = names.tolist()
        return self

    def predict_proba(self, X: Any) -> NDArray[np.float64]:
        """The probabilities in the order of classes_."""
        check_is_fitted(self)
        known = self.model_.classes
        probabilities = self.model_.predict_proba(self._frame(X, reset=False)).to_numpy(dtype=np.float64)
        # The model lacks a class whose rows all had weight 0.
        padded = np.pad(probabilities, [(0, 0), (0, 1)])
        probabilities = padded[:, [known.index(name) if name in known else -1 for name in self._names]]
        # The program computes in float32, whose sums are further from 1 than log_loss accepts.
        normalized: NDArray[np.float64] = probabilities / probabilities.sum(axis=1, keepdims=True)
        return normalized

    def predict(self, X: Any) -> NDArray[Any]:
        best = self.predict_proba(X).argmax(axis=1)
        return np.asarray(self.classes_[best])


class AutonetRegressor(RegressorMixin, _Estimator):  # type: ignore[misc]  # As above.
    """A regressor that the autonet program trains. Further keywords are options of autonet.train.

    With task="count" or task="amount", its predictions are positive.

    Attributes:
        model_: The TrainedModel, held in memory. model_.save(folder) writes it for predict and serve.
    """

    _tasks = ("regression", "count", "amount")

    def fit(self, X: Any, y: Any, sample_weight: Any = None) -> Self:
        values = check_array(column_or_1d(y, warn=True), ensure_2d=False, input_name="y")
        numbers = values.astype(int) if values.dtype == bool else values
        self._fit(X, numbers, getattr(y, "name", None), "regression", sample_weight)
        return self

    def predict(self, X: Any) -> NDArray[np.float64]:
        check_is_fitted(self)
        return np.array(self.model_.predict(self._frame(X, reset=False)), dtype=np.float64)
