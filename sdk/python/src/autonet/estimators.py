"""Estimators for scikit-learn."""

from pathlib import Path
from typing import Any, Self

import numpy as np
import pandas as pd
from numpy.typing import NDArray
from scipy import sparse
from sklearn.base import BaseEstimator, ClassifierMixin, RegressorMixin
from sklearn.utils.multiclass import check_classification_targets
from sklearn.utils.validation import check_array, check_consistent_length, check_is_fitted, column_or_1d, validate_data

from .columns import column_key, column_name, unused_name
from .command import PathLike, as_list, find_program, temporary_folder
from .errors import AutonetError
from .frames import MAX_COLUMNS
from .labels import survive
from .progress import Listener, listener
from .trained import TrainedModel
from .training import FIXING_OPTIONS, column_list, train

# Options that fit sets itself, or that give no model.
RESERVED_OPTIONS = ("detach", "estimate", "federation", "label", "out", "resume", "task")


class _Estimator(BaseEstimator):  # type: ignore[misc]  # scikit-learn has no type annotations.
    model_: TrainedModel

    def __init__(
        self,
        model: PathLike | None = "auto",
        *,
        progress: bool | Listener = False,
        program: PathLike | None = None,
        **options: Any,
    ) -> None:
        self.model = model
        self.progress = progress
        self.program = program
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

    def _fit(self, X: Any, y: NDArray[Any], y_name: object, task: str) -> None:
        options = {name.rstrip("_"): value for name, value in self._options.items() if value is not None}
        if reserved := [name for name in RESERVED_OPTIONS if name in options]:
            raise AutonetError(
                "OPTIONS_INVALID",
                f"an estimator does not take {reserved[0]}; use autonet.train, or model_.save(folder) after fit",
            )
        if hasattr(self, "model_"):
            del self.model_  # A failed fit must not leave the old model with the new columns.
        frame = self._frame(X, reset=True)
        check_consistent_length(frame, y)
        label = unused_name(y_name if isinstance(y_name, str) and y_name else "y", set(map(column_key, frame.columns)))
        if self.model != "auto":
            options["model"] = self.model
        if not any(name in options for name in FIXING_OPTIONS):
            uses = {use: column_list(options.get(use), frame) for use in ("categorical", "numeric", "ignore")}
            if not hasattr(X, "columns"):
                # The numbers of an array are features, even if they look like row numbers or placeholders.
                named = {*uses["categorical"], *uses["ignore"], *as_list(options.get("split_by"))}
                uses["numeric"] += [name for name in frame.select_dtypes("number").columns if name not in named]
            uses["categorical" if task == "classification" else "numeric"].append(label)
            options |= {**uses, "task": task}
        progress = listener(self.progress)
        with temporary_folder(find_program(self.program), progress) as folder:
            self.model_ = train(
                pd.concat([frame.reset_index(drop=True), pd.Series(y, name=label)], axis="columns"),
                out=Path(folder, "model"),
                progress=progress,
                program=self.program,
                **{"label": label, "data_dir": Path(folder, "run"), **options},
            ).in_memory()


class AutonetClassifier(ClassifierMixin, _Estimator):  # type: ignore[misc]  # As above.
    """A classifier that the autonet program trains. Further keywords are options of autonet.train.

    Attributes:
        classes_: The sorted labels.
        model_: The TrainedModel, held in memory. model_.save(folder) writes it for predict and serve.
    """

    def fit(self, X: Any, y: Any) -> Self:
        labels = column_or_1d(y, warn=True)
        if pd.isna(labels).any():
            raise ValueError("y has missing values; drop those rows")
        check_classification_targets(labels)
        # column_or_1d turns pandas' nullable integers and booleans into floats.
        labels = labels.astype(getattr(getattr(y, "dtype", None), "numpy_dtype", labels.dtype))
        classes, codes = np.unique(labels, return_inverse=True)
        # Labels that the program would merge or read as missing, such as "" or "NA", are numbered instead.
        names = classes if survive(classes.tolist()) else np.arange(len(classes))
        self._fit(X, names[codes], getattr(y, "name", None), "classification")
        self.classes_ = classes
        self._names = names.tolist()
        return self

    def predict_proba(self, X: Any) -> NDArray[np.float64]:
        """The probabilities in the order of classes_."""
        check_is_fitted(self)
        known = self.model_.classes
        probabilities = self.model_.predict_proba(self._frame(X, reset=False)).to_numpy(dtype=np.float64)
        probabilities = probabilities[:, [known.index(name) for name in self._names]]
        # The program computes in float32, whose sums are further from 1 than log_loss accepts.
        normalized: NDArray[np.float64] = probabilities / probabilities.sum(axis=1, keepdims=True)
        return normalized

    def predict(self, X: Any) -> NDArray[Any]:
        best = self.predict_proba(X).argmax(axis=1)
        return np.asarray(self.classes_[best])


class AutonetRegressor(RegressorMixin, _Estimator):  # type: ignore[misc]  # As above.
    """A regressor that the autonet program trains. Further keywords are options of autonet.train.

    Attributes:
        model_: The TrainedModel, held in memory. model_.save(folder) writes it for predict and serve.
    """

    def fit(self, X: Any, y: Any) -> Self:
        values = check_array(column_or_1d(y, warn=True), ensure_2d=False, input_name="y")
        self._fit(X, values.astype(int) if values.dtype == bool else values, getattr(y, "name", None), "regression")
        return self

    def predict(self, X: Any) -> NDArray[np.float64]:
        check_is_fitted(self)
        return np.array(self.model_.predict(self._frame(X, reset=False)), dtype=np.float64)
