"""Signs commands and submits each at most once."""

import os
import threading

from google.protobuf.message import Message

from .ans104 import sign_item
from .errors import AutonetError
from .gateway import Gateway
from .ids import parse_hash
from .keys import Key
from .v1 import gateway_pb2 as api

LIFETIME_MILLIS = 300_000
MAX_SIGNINGS = 10
STALE_CODES = {"NONCE_USED", "NONCE_GAP", "EXPIRED", "EXPIRES_TOO_LATE"}
OVERLOAD_CODES = {"FULL", "TOO_MANY_REQUESTS"}


class Signer:
    """Sends the commands of one key, one after another."""

    def __init__(self, gateway: Gateway, key: Key) -> None:
        self.key = key
        self._gateway = gateway
        self._lock = threading.Lock()

    def sign(self, process: str, command: Message, nonce: int) -> bytes:
        kind, _, digits = process.partition(":")
        tags = {
            "Data-Protocol": "autonet",
            "Variant": "1",
            "Kind": kind,
            "Action": command.DESCRIPTOR.name,
            "Nonce": str(nonce),
            "Expires": str(self._gateway.now_millis() + LIFETIME_MILLIS),
            "Network": self._gateway.network.network_id.hex(),
        }
        # The anchor keeps equal commands from two holders of the key from counting as one.
        return sign_item(self.key, command.SerializeToString(), list(tags.items()), parse_hash(digits), os.urandom(32))

    def submit(self, process: str, command: Message) -> api.Receipt:
        request = api.GetNonceRequest(process=self._gateway.parse_process(process), sender=parse_hash(self.key.address))

        def attempt() -> api.Receipt:
            nonce = self._gateway.call(request, api.GetNonceResponse).next_nonce
            return self.submit_item(self.sign(process, command, nonce))

        with self._lock:
            for _ in range(MAX_SIGNINGS - 1):
                try:
                    return attempt()
                except AutonetError as error:
                    if error.code not in STALE_CODES:
                        raise
                    self._gateway.synchronize_clock()
            return attempt()

    def submit_item(self, item: bytes) -> api.Receipt:
        """Retries with the same bytes, to which a node that has applied them returns the first receipt."""
        unanswered = False

        def attempt() -> api.Receipt:
            nonlocal unanswered
            try:
                return self._gateway.call_once(api.SubmitRequest(message=item), api.SubmitResponse).receipt
            except AutonetError as error:
                unanswered |= error.transient and error.code not in OVERLOAD_CODES
                raise

        try:
            return self._gateway.retry(attempt)
        except AutonetError as error:
            if unanswered and (error.transient or error.code in STALE_CODES):
                raise AutonetError(
                    "OUTCOME_UNKNOWN", "the command may have been applied; read the log before sending it again"
                ) from error
            raise
