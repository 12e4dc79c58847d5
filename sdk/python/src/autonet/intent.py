"""Keeps one nonce for one intent, so that a gateway's false refusal cannot repeat a payment (WORK-01)."""

from collections.abc import Container, Iterator
from dataclasses import dataclass, field

from .ans104 import item_id
from .gateway import Gateway
from .signed_items import signed_by
from .v1 import gateway_pb2 as api
from .v1.journal_pb2 import Entry, EntryInput
from .v1.process_id_pb2 import ProcessId

# How far a cluster's clocks may be behind the gateway's.
CLOCK_SLACK_MILLIS = 60_000
PAGE_ENTRIES = 32
# The other message arrived between two calls, so it is near the log's end.
MAX_ENTRIES = 8_192


@dataclass
class Intent:
    """Alternative commands for one process. They share a nonce until one of them gets a receipt."""

    nonce: int = 0
    ids: set[bytes] = field(default_factory=set)
    began_seconds: float = 0  # By this machine's clock.
    signed_millis: int = 0  # The latest signing, by the node's clock.

    def is_overtaken(self, gateway: Gateway, request: api.GetNonceRequest, failed: Container[bytes]) -> bool:
        """Whether the log shows another recent message of the sender with this nonce, and not a `failed` one."""
        since = self.signed_millis - CLOCK_SLACK_MILLIS
        tags = {("Data-Protocol", "autonet"), ("Nonce", str(self.nonce)), ("Network", gateway.network.network_id.hex())}
        for entry in _newest_entries(gateway, request.process):
            raw = EntryInput.FromString(entry.input).signed
            item = signed_by(request.sender, raw)
            if item and item.target == request.process.hash and tags.issubset(item.tags):
                own = item_id(raw) in self.ids or item_id(raw) in failed
                return not own and int(dict(item.tags).get("Expires", 0)) > since
        return False


def _newest_entries(gateway: Gateway, process: ProcessId) -> Iterator[Entry]:
    head = gateway.call(api.GetProcessRequest(process=process, max_rows=1), api.GetProcessResponse).head.next_slot
    request = api.ReadEntriesRequest(process=process)
    for end in range(head, max(0, head - MAX_ENTRIES), -PAGE_ENTRIES):
        request.max_entries = min(end, PAGE_ENTRIES)
        request.from_slot = end - request.max_entries
        page = gateway.retry(lambda: list(gateway.stream(request, api.ReadEntriesResponse, gateway.timeout)))
        yield from (Entry.FromString(response.entry) for response in reversed(page))
