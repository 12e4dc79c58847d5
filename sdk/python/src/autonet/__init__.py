"""Trains and runs models with Autonet, and talks to its networks. The protobuf messages are in autonet.v1."""

from typing import TYPE_CHECKING

from .amounts import atn, format_atn
from .client import Client
from .errors import AutonetError, AutonetWarning
from .gateway import Gateway, LogEntry
from .identity import VerifiedId, verify_chain
from .keys import Key
from .market import PaidAnswer, Tab
from .models import DownloadedModel
from .programs import Program
from .progress import Progress
from .projects import Project
from .proofs import verify_balance
from .trained import TrainedModel, load
from .training import train

# The estimators are imported on first use and are not in __all__, because scikit-learn is optional.
if TYPE_CHECKING:
    from .estimators import AutonetClassifier as AutonetClassifier
    from .estimators import AutonetRegressor as AutonetRegressor
else:

    def __getattr__(name: str) -> type:
        if name not in ("AutonetClassifier", "AutonetRegressor"):
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        try:
            from . import estimators
        except ModuleNotFoundError as error:
            raise ImportError(f"{name} needs two more packages: pip install scikit-learn pandas") from error
        return getattr(estimators, name)


__all__ = [
    "AutonetError",
    "AutonetWarning",
    "Client",
    "DownloadedModel",
    "Gateway",
    "Key",
    "LogEntry",
    "PaidAnswer",
    "Program",
    "Progress",
    "Project",
    "Tab",
    "TrainedModel",
    "VerifiedId",
    "atn",
    "format_atn",
    "load",
    "train",
    "verify_balance",
    "verify_chain",
]
