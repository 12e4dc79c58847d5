"""A trained model, whose predictions the program computes."""

from __future__ import annotations

import copy
import json
import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar, overload

from .columns import column_key
from .command import PathLike, Piped, find_program, run
from .errors import AutonetError, warn
from .inference import model_job
from .labels import FILE as LABELS_FILE
from .labels import Labels
from .progress import Listener, listener
from .values import Inputs, Plain, advising, data_argument, has_index, is_frame

if TYPE_CHECKING:
    import pandas as pd

FORMAT = "autonet-model-1"
BASE = "(base)"
_Result = TypeVar("_Result", "pd.Series", "pd.DataFrame")


class TrainedModel:
    """A model folder. The program keeps it loaded between predictions, and threads can share it.

    Attributes:
        folder: None if the model is held in memory, as an estimator's is.
        hash: The SHA-256 of the model's parameters, in hex.
        task: classification, regression, tags, embedding or generation.
        result: The output of train --json; empty for a loaded model.
    """

    def __init__(self, folder: PathLike, *, program: PathLike | None = None) -> None:
        path = Path(folder).expanduser().absolute()
        config = _read_config(path)
        self.folder: Path | None = path
        self.hash: str = config["model"]
        self.task: str = config["task"]
        self.family: str = config["family"]
        self.result: dict[str, Any] = {}
        self._config = config
        self._label: str = config["preprocessing"]["target"].get("column", "")
        self._names: list[str] = config["labels"]
        self._labels = Labels.read(path, self.hash, self._names)
        self._program = program
        self._files: dict[str, bytes] = {}

    def __repr__(self) -> str:
        return f"<TrainedModel {self.hash[:8]}: {self.family}, {self.task}, in {self.folder or 'memory'}>"

    def __fspath__(self) -> str:
        if self.folder is None:
            raise AutonetError("MODEL_UNSAVED", "the model is only in memory; call save(folder), and use its result")
        self._require_unchanged()
        return str(self.folder)

    @property
    def classes(self) -> list[Any]:
        """The labels in the order of predict_proba; empty unless the task is classification or tags."""
        return list(self._labels.values)

    @property
    def metrics(self) -> dict[str, float]:
        """The scores that train measured, such as accuracy or rmse; empty for a loaded model or a federation's."""
        return dict(self.result.get("metrics", {}))

    @overload
    def predict(self, data: Plain, **options: Any) -> list[Any]: ...
    @overload
    def predict(self, data: pd.DataFrame | pd.Series, **options: Any) -> pd.Series: ...
    def predict(self, data: Plain | pd.DataFrame | pd.Series, **options: Any) -> list[Any] | pd.Series:
        """A class, number, list of tags, embedding or generated text for each row.

        The data is a frame, a path, or a list or Series of texts or of dicts. A frame or Series gives a Series with its
        index, and anything else a list.

        threshold={label: 0.3} predicts that class from that probability on. A bare 0.3 applies to the class 1, true or
        yes, or to each tag.

        A Series or frame has attrs["warnings"] if the model did not read all of a row: a text for each row, in order.
        For a path, report has them. A column that is unusable in nearly all rows is refused without keep_going=True.
        """
        _refuse(options, explain="explain", interval="predict_interval")
        if self.task == "generation":
            self._require_unchanged()
            texts = model_job(self._argument(), data, options, self._program).values()
            self._require_unchanged()
            return texts
        outputs, marks = self._outputs(data, options)
        if self.task == "classification":
            best = [self._names.index(r["class"]) if isinstance(r, dict) else r.index(max(r)) for r in outputs]
            if not has_index(data):
                return [self._labels.values[index] for index in best]
            return _marked(self._labels.series().take(best).set_axis(data.index).rename(self._label), marks)
        if self.task == "tags":
            outputs = [[self._labels.values[self._names.index(tag)] for tag in row["tags"]] for row in outputs]
        values = [row[0] for row in outputs] if self.task == "regression" else outputs
        if not has_index(data):
            return values
        import pandas as pd

        return _marked(pd.Series(values, index=data.index, name=self._label, dtype=None if values else float), marks)

    @overload
    def predict_proba(self, data: Plain, **options: Any) -> list[list[float]]: ...
    @overload
    def predict_proba(self, data: pd.DataFrame | pd.Series, **options: Any) -> pd.DataFrame: ...
    def predict_proba(self, data: Plain | pd.DataFrame | pd.Series, **options: Any) -> list[list[float]] | pd.DataFrame:
        """Each row's probabilities in the order of classes: a frame for a frame or Series, and otherwise lists."""
        if self.task not in ("classification", "tags"):
            raise AutonetError("OPTIONS_INVALID", f"a model for {self.task} has no probabilities; call predict")
        _refuse(options, explain="explain", threshold="predict")
        rows, marks = self._outputs(data, options)
        outputs = [row["probabilities"] if self.task == "tags" else row for row in rows]
        if not has_index(data):
            return outputs
        import pandas as pd

        columns = pd.Index(self._labels.series())
        return _marked(pd.DataFrame(outputs, index=data.index, columns=columns, dtype=float), marks)

    def predict_interval(
        self, data: Plain | pd.DataFrame | pd.Series, percent: float = 90, **options: Any
    ) -> list[dict[str, float]] | pd.DataFrame:
        """A regression's value, low and high for each row: a frame for a frame or Series, and otherwise dicts."""
        _refuse(options, explain="explain", interval="percent")
        names = ["value", "low", "high"]
        rows, marks = self._outputs(data, {**options, "interval": percent})
        return _table(data, [{name: row[name] for name in names} for row in rows], names, marks)

    def explain(
        self, data: Plain | pd.DataFrame | pd.Series, label: object = None, **options: Any
    ) -> list[dict[str, float]] | pd.DataFrame:
        """A tree model's SHAP values by column, and last "(base)": a frame for a frame or Series, and otherwise dicts.

        A row adds up to the predicted value, the logarithm of a count or amount, or the logit of a class or tag.

        Args:
            data: The rows to explain.
            label: The class or tag. Default: the second of two classes, otherwise each row's most probable one.
            **options: As for predict.
        """
        _refuse(options, interval="predict_interval", threshold="predict")
        index = None if label is None else self._class_index(label)
        names = {column_key(name): name for name in data.columns} if is_frame(data) else {}
        rows = []
        outputs, marks = self._outputs(data, {**options, "explain": True})
        for row in outputs:
            score = row["explanations"][index] if index is not None and "explanations" in row else row
            # The log odds of two classes differ only in their sign.
            sign = 1 if index is None or score["explained"] == self._names[index] else -1
            terms = {names.get(key, key): sign * value for key, value in score["contributions"].items()}
            rows.append({**terms, BASE: sign * score["base"]})
        used = self._columns()
        return _table(data, rows, [*(name for key, name in names.items() if key in used), BASE], marks)

    def report(self, data: Plain | pd.DataFrame | pd.Series, **options: Any) -> dict[str, Any]:
        """The output of predict --json, with each input's line or file name, and the score if the data has labels."""
        inputs = self._inputs(data)
        with advising(data):
            return self._run([inputs.argument], inputs.options(options))

    def generate(self, prompt: str, **options: Any) -> str:
        """A chat model's answer to the prompt; with chat=False, or for another model, its continuation."""
        return str(self._run([], {**options, "prompt": prompt})["text"])

    def verify(
        self, data: PathLike | pd.DataFrame | None = None, *, progress: bool | Listener = True, **options: Any
    ) -> dict[str, Any]:
        """Compares the model's files with its record and, given the data, trains it again.

        Args:
            data: The training data, or the environment.
            progress: Whether to show progress, or a function that receives each Progress.
            **options: The training's other inputs: validation, test, probe, reward, from_ and base; and threads.

        Returns:
            The output of verify --json. Its list "notShown" says what remains unproven.

        Raises:
            AutonetError: DOES_NOT_HOLD with the first difference, or the reason why the model cannot be checked.
        """
        self._require_unchanged()
        options |= {name: data_argument(value, name) for name, value in options.items() if is_frame(value)}
        if data is not None:
            options["data"] = data_argument(data, "frame")
        model = self._argument()
        if isinstance(model, Piped):
            model = Piped(model.name, {**model.files, **model.on_request})
        result = run(find_program(self._program), "verify", [model], options, listener(progress))
        self._require_unchanged()
        if not result["holds"] or not self._labels.stand_for(self._names):
            problem = result.get("problem", f"{LABELS_FILE} renames the model's classes")
            raise AutonetError(
                "DOES_NOT_HOLD",
                f"{problem}; check that you have the original files, and otherwise do not rely on this model",
            )
        return result

    def save(self, folder: PathLike) -> TrainedModel:
        """Copies the model to a new or empty folder, and returns the copy."""
        target = Path(folder).expanduser()
        if target.exists() and (not target.is_dir() or any(target.iterdir())):
            raise AutonetError("FILE_NOT_WRITTEN", f"{target} already exists; name a new or empty folder")
        if self.folder is None:
            self._write_files(target)
        else:
            self._require_unchanged()
            shutil.copytree(self.folder, target, dirs_exist_ok=True)
        return TrainedModel(target, program=self._program)

    def in_memory(self) -> TrainedModel:
        """A copy that holds the folder's files itself, also when it is pickled."""
        model = copy.copy(self)
        if self.folder is not None:
            files = (file for file in self.folder.rglob("*") if file.is_file())
            model._files = {file.relative_to(self.folder).as_posix(): file.read_bytes() for file in files}
            model.folder = None
            self._require_unchanged()
        return model

    def _columns(self) -> set[str]:
        """The keys of the numeric and categorical columns that the model reads."""
        inputs = self._config["preprocessing"]["input"]
        table = inputs.get("table", inputs)
        return {column["column"] for use in ("numeric", "categorical") for column in table.get(use, [])}

    def _inputs(self, data: object) -> Inputs:
        """The program would refuse texts for another model too, but name a flag that the caller has not given."""
        inputs = Inputs.of(data)
        kind = self._config["preprocessing"].get("input", {}).get("type", "")
        if inputs.columns and inputs.count and kind not in ("text", "text-and-table", "corpus"):
            remedy = "the path of an image or a folder" if "image" in kind else "a frame, or a dict for each row"
            raise AutonetError("INPUT_INVALID", f"the model does not read texts; give {remedy}")
        return inputs

    def _class_index(self, label: object) -> int:
        if label in self.classes:
            return self.classes.index(label)
        raise AutonetError("OPTIONS_INVALID", f"{label!r} is not a class of the model; name one of {self.classes}")

    def _learn_labels(self, frame: pd.DataFrame) -> None:
        """Saves the types of the training labels beside the model."""
        for name, column in frame.items():
            if self.task == "classification" and self.folder and column_key(name) == self._label:
                self._labels = Labels.of(column, self._names)
                self._labels.write(self.folder, self.hash, self._names)

    def _write_files(self, folder: Path) -> None:
        for name, content in self._files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(content)

    def _require_unchanged(self) -> None:
        """The hash is not enough: a rescaled label or renamed classes give the same parameters."""
        if self.folder is not None and _read_config(self.folder) != self._config:
            raise model_changed(self.folder)

    def _argument(self) -> str | Piped:
        if self.folder is not None:
            return str(self.folder)
        files = {f"model/{name}": [content] for name, content in self._files.items()}
        configs = {name: files.pop(name) for name in list(files) if name.endswith("/config.json")}
        return Piped("model", configs, on_request=files)

    def _run(self, inputs: list[str | Piped], options: Mapping[str, Any], outputs: bool = False) -> dict[str, Any]:
        self._require_unchanged()
        flags = dict(options)
        if isinstance(threshold := flags.get("threshold"), Mapping):
            flags["threshold"] = [f"{self._names[self._class_index(label)]}={p}" for label, p in threshold.items()]
        show = listener(flags.pop("progress", False))
        result = run(find_program(self._program), "predict", [self._argument(), *inputs], flags, show, outputs=outputs)
        self._require_unchanged()  # Another training may have ended meanwhile.
        for message in result.get("warnings", []):
            warn(message)
        return result

    def _outputs(self, data: object, options: Mapping[str, Any]) -> tuple[list[Any], list[str]]:
        """Each input's output vector, or with tags or details its row of report; and all rows' warnings, if any."""
        if unusable := sorted({"out", "keep"} & options.keys()):
            raise AutonetError("OPTIONS_INVALID", f"{unusable[0]} does not apply to returned predictions; use report")
        inputs = self._inputs(data)
        if inputs.count == 0:
            return [], []
        with advising(data):
            result = self._run([inputs.argument], inputs.options(options), outputs=True)
        return list(result["outputs"]), result.get("rowWarnings", [])


def _refuse(options: Mapping[str, Any], **alternatives: str) -> None:
    for name, alternative in alternatives.items():
        if options.get(name) is not None and options[name] is not False:
            raise AutonetError("OPTIONS_INVALID", f"{name} does not apply to this method; use {alternative}")


def _marked(result: _Result, marks: list[str]) -> _Result:
    if marks:
        result.attrs["warnings"] = marks
    return result


def _table(
    data: object, rows: list[dict[str, float]], columns: list[str], marks: list[str]
) -> list[dict[str, float]] | pd.DataFrame:
    """The rows as they are for data without an index. A frame gets these columns, and before the last one any others."""
    if not has_index(data):
        return rows
    import pandas as pd

    others = [name for row in rows[:1] for name in row if name not in columns]
    ordered = [*columns[:-1], *others, columns[-1]]
    return _marked(pd.DataFrame(rows, index=data.index, columns=ordered, dtype=float), marks)


def model_changed(folder: PathLike) -> AutonetError:
    return AutonetError(
        "MODEL_CHANGED", f"{folder} now holds another model; load it again, or give each training its own out"
    )


def _read_config(folder: Path) -> dict[str, Any]:
    # A writer that was killed leaves the current files in this subfolder (DATA-12).
    pending = folder / ".autonet-pending/config.json"
    try:
        config = json.loads((pending if pending.exists() else folder / "config.json").read_bytes())
    except OSError as error:
        raise AutonetError(
            "MODEL_NOT_FOUND", f"{folder} has no readable config.json; name a folder that train wrote"
        ) from error
    except ValueError:
        config = None
    match config:
        case {"model": str(), "task": str(), "family": str(), "labels": list(), "preprocessing": {"target": dict()}}:
            if config.get("format") == FORMAT:
                return dict(config)
    raise AutonetError(
        "MODEL_MALFORMED", f"{folder} holds no model that this SDK can read; name a folder that train wrote"
    )
