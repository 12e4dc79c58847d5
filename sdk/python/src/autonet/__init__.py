"""Trains and runs models with Autonet, and talks to its networks. The protobuf messages are in autonet.v1."""

import importlib.util
from typing import TYPE_CHECKING

from .errors import AutonetError, AutonetWarning
from .inference import infer, predict
from .pretrained import PretrainedModel, load
from .progress import Progress
from .receipts import receipt, verify
from .trained import TrainedModel
from .training import cancel, train

# These are imported on first use, because training needs neither gRPC nor cryptography.
# The estimators are not in __all__, because scikit-learn is optional.
if TYPE_CHECKING:
    from .amounts import atn, format_atn
    from .client import Client
    from .estimators import AutonetClassifier as AutonetClassifier
    from .estimators import AutonetRegressor as AutonetRegressor
    from .gateway import Gateway, LogEntry
    from .identity import VerifiedId, verify_chain
    from .keys import Key
    from .market import PaidAnswer, Tab
    from .models import DownloadedModel
    from .programs import Program
    from .projects import Project
    from .proofs import verify_balance
else:
    _CLIENT_MODULES = (
        "amounts",
        "client",
        "gateway",
        "identity",
        "keys",
        "market",
        "models",
        "programs",
        "projects",
        "proofs",
    )

    def __getattr__(name: str) -> object:
        if name in ("AutonetClassifier", "AutonetRegressor"):
            try:
                from . import estimators
            except ModuleNotFoundError as error:
                raise ImportError(f"{name} needs two more packages: pip install scikit-learn pandas") from error
            return getattr(estimators, name)
        if name in __all__ or name == "v1":
            for module in _CLIENT_MODULES:
                members = vars(importlib.import_module(f".{module}", __name__))
                globals().update({key: members[key] for key in __all__ if key in members and key not in globals()})
            return globals()[name]
        if name.isidentifier() and importlib.util.find_spec(f".{name}", __name__):
            return importlib.import_module(f".{name}", __name__)
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")

    def __dir__() -> list[str]:
        return sorted({*globals(), *__all__})


__all__ = [
    "AutonetError",
    "AutonetWarning",
    "Client",
    "DownloadedModel",
    "Gateway",
    "Key",
    "LogEntry",
    "PaidAnswer",
    "PretrainedModel",
    "Program",
    "Progress",
    "Project",
    "Tab",
    "TrainedModel",
    "VerifiedId",
    "atn",
    "cancel",
    "format_atn",
    "infer",
    "load",
    "predict",
    "receipt",
    "train",
    "verify",
    "verify_balance",
    "verify_chain",
]
