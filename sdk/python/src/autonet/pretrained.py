"""A model from Hugging Face, and the function that opens either kind of model."""

from __future__ import annotations

import os
from typing import TYPE_CHECKING, Any, overload

from . import results
from .command import PathLike, find_program, run
from .errors import AutonetError
from .inference import model_job
from .progress import Listener, listener
from .trained import TrainedModel
from .values import Plain, data_argument, has_index

if TYPE_CHECKING:
    import pandas as pd

PROBABILITY = "probability_"


# With Any in place of PretrainedModel, a type checker accepts the methods that only a trained model has.
def load(
    folder: PathLike, *, program: PathLike | None = None, progress: bool | Listener = True, **options: Any
) -> TrainedModel | Any:
    """Opens a folder that train wrote, or a Hugging Face model by its name or folder.

    Args:
        folder: The folder, or OWNER/NAME.
        program: The autonet launcher. Default: AUTONET_PROGRAM, or else the one on PATH.
        progress: Whether to show a download's progress, or a function that receives each Progress.
        **options: For a Hugging Face model, the defaults of its methods, such as quantize="int8" or embed=True.

    Returns:
        A TrainedModel or a PretrainedModel.
    """
    try:
        trained = TrainedModel(folder, program=program)
    except AutonetError as not_trained:
        try:
            launcher = find_program(program)
        except AutonetError as missing:
            not_trained.add_note(f"A Hugging Face model needs the program. {missing}")
            raise not_trained from None
        source = str(data_argument(folder, "model"))
        function = {name: options.get(name) for name in ("quantize", "embed")}
        found = run(launcher, "load", [source], function, listener(progress))
        if not found:
            raise
        return PretrainedModel(source, found, options, program)
    if options:
        raise AutonetError("OPTIONS_INVALID", f"a trained model takes {min(options)} in its methods; give it there")
    return trained


class PretrainedModel:
    """A Hugging Face model, as load returns it. The program keeps it loaded between calls, and threads can share it.

    Attributes:
        name: Its name on the Hub, or its folder.
        revision: The commit on the Hub; None for a folder.
        hash: The hash of its function, in hex.
    """

    def __init__(self, source: str, found: dict[str, Any], options: dict[str, Any], program: PathLike | None) -> None:
        self.name: str = found.get("modelName") or os.path.abspath(source)
        self.revision: str | None = found.get("revision")
        self.hash: str = found["model"]
        self._source = source if "modelName" in found else self.name
        self._options = options
        self._program = program

    def __repr__(self) -> str:
        return f"<PretrainedModel {self.hash[:8]}: {self.name}>"

    def __fspath__(self) -> str:
        return self._source

    @overload
    def predict(self, data: Plain, **options: Any) -> list[Any]: ...
    @overload
    def predict(self, data: pd.DataFrame | pd.Series, **options: Any) -> pd.Series: ...
    def predict(self, data: Plain | pd.DataFrame | pd.Series, **options: Any) -> list[Any] | pd.Series:
        """Each input's embedding, class, tags, score, entities, text or choice, or with schema a dict of its fields.

        The result is a Series with the index of a Series or frame, and otherwise a list. A Series has attrs["warnings"]
        if the model did not read all of an input. With keep_going=True, an input that fails gives None.
        """
        return model_job(self._source, data, self._options | options, self._program).values()

    @overload
    def predict_proba(self, data: Plain, **options: Any) -> list[dict[str, float]]: ...
    @overload
    def predict_proba(self, data: pd.DataFrame | pd.Series, **options: Any) -> pd.DataFrame: ...
    def predict_proba(
        self, data: Plain | pd.DataFrame | pd.Series, **options: Any
    ) -> list[dict[str, float]] | pd.DataFrame:
        """A classifier's probabilities by class: a frame for a Series or frame, and otherwise dicts."""
        flags = self._options | options | {"probabilities": True}
        job = model_job(self._source, data, flags, self._program)
        rows, _ = job.rows(None)
        if any("score" in row for row in rows):
            raise AutonetError("OPTIONS_INVALID", "a model with one score has no classes; call predict")
        found = [
            {name.removeprefix(PROBABILITY): cell for name, cell in row.items() if name.startswith(PROBABILITY)}
            for row in rows
        ]
        if not has_index(data):
            return found
        import pandas as pd

        frame = pd.DataFrame(found, index=results.row_index(rows, data, job.splits()), dtype=float)
        if marks := results.problems(rows):
            frame.attrs["warnings"] = marks
        return frame

    def generate(self, prompt: str, **options: Any) -> str:
        """A chat model's answer to the prompt; with chat=False, or for another model, its continuation."""
        (row,), _ = model_job(self._source, [prompt], self._options | options, self._program).rows(None)
        if "finish" not in row or "text" not in row:
            raise AutonetError("OPTIONS_INVALID", "the model does not generate free text here; call predict")
        return str(row["text"])
