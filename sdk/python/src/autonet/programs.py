"""Programs: processes that run users' Lua or WebAssembly code (docs/program.md)."""

import base64
import json
import os
import re
from collections.abc import Mapping
from typing import Any, Self

from .ans104 import item_id, sign_item
from .client import Client
from .errors import AutonetError
from .ids import PROGRAM_KIND, owned_hash, parse_hash, with_kind
from .v1 import gateway_pb2 as api

Reply = dict[str, Any]


class Program:
    """A program. Its replies have ao's keys Output, Messages and Spawns."""

    def __init__(self, client: Client, program_id: str) -> None:
        if re.fullmatch(r"[A-Za-z0-9_-]{43}", program_id):
            program_id = base64.urlsafe_b64decode(program_id + "=").hex()
        self.id = with_kind("program", program_id)
        self._client = client
        self._process = client.gateway.parse_process(self.id)

    @classmethod
    def spawn(
        cls, client: Client, source: str = "", *, module: str | None = None, tags: Mapping[str, str] | None = None
    ) -> Self:
        """Starts Lua source, or the WebAssembly module with the given blob id."""
        blob = parse_hash(module) if module else client.gateway.network.lua_module
        boot = {"On-Boot": "Data"} if source else {}
        name = base64.urlsafe_b64encode(blob).decode().rstrip("=")
        receipt, _ = _deliver(client, b"", {"Module": name, **boot, **(tags or {})}, source.removeprefix("\ufeff"))
        return cls(client, receipt.process.hash.hex())

    def send(self, tags: Mapping[str, str], data: str | bytes = "") -> Reply:
        """Sends a signed message and waits for the reply."""
        return _deliver(self._client, self._process.hash, tags, data)[1]

    def dry_run(self, tags: Mapping[str, str], data: str = "") -> Reply:
        """Returns what the program would reply, without changing it."""
        listed = [{"name": name, "value": value} for name, value in tags.items()]
        message = json.dumps({"Tags": listed, "Data": data, "Timestamp": self._client.gateway.now_millis()})
        request = api.TryMessageRequest(program=self._process, message=message)
        return _parse_reply(self._client.gateway.call(request, api.TryMessageResponse).reply)


def _deliver(client: Client, target: bytes, tags: Mapping[str, str], data: str | bytes) -> tuple[api.Receipt, Reply]:
    protocol = [("Data-Protocol", "ao"), ("Variant", "ao.TN.1"), ("Type", "Message" if target else "Process")]
    body = data.encode() if isinstance(data, str) else data
    item = sign_item(client.signer.key, body, [*protocol, *tags.items()], target, os.urandom(32))
    receipt = client.signer.submit_item(item)
    spawned = owned_hash(PROGRAM_KIND, client.network_id, item_id(item))
    if receipt.process.hash != (target or spawned):
        raise AutonetError("OUTCOME_UNKNOWN", "the receipt names another program; check through another gateway")
    try:
        request = api.GetAnswerRequest(program=receipt.process, message=item_id(item))
        answer = client.gateway.call(request, api.GetAnswerResponse).answer.answer
    except AutonetError as error:
        place = f"slot {receipt.slot} of program:{receipt.process.hash.hex()}"
        raise AutonetError("REPLY_MISSING", f"the message is recorded at {place}; do not send it again") from error
    if answer.fault:
        raise AutonetError("PROGRAM_FAILED", answer.fault)
    return receipt, _parse_reply(answer.reply.decode(errors="replace"))


def _parse_reply(text: str) -> Reply:
    reply: Reply = json.loads(text or "{}")
    if reply.get("Error"):
        raise AutonetError("PROGRAM_FAILED", str(reply["Error"]))
    return reply
