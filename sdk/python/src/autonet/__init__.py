"""Client for Autonet networks. The protobuf messages are in autonet.v1."""

from .amounts import atn, format_atn
from .client import Client
from .errors import AutonetError
from .gateway import Gateway, LogEntry
from .identity import VerifiedId, verify_chain
from .keys import Key
from .market import PaidAnswer, Tab
from .models import DownloadedModel
from .programs import Program
from .projects import Project
from .proofs import verify_balance

__all__ = [
    "AutonetError",
    "Client",
    "DownloadedModel",
    "Gateway",
    "Key",
    "LogEntry",
    "PaidAnswer",
    "Program",
    "Project",
    "Tab",
    "VerifiedId",
    "atn",
    "format_atn",
    "verify_balance",
    "verify_chain",
]
