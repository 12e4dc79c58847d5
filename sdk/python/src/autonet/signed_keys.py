"""Accepts an encryption key from a gateway only with its owner's signature (MARKET-17)."""

from collections.abc import Iterable, Iterator

from google.protobuf.message import DecodeError

from .client import Client
from .gateway import M
from .signed_items import signed_by
from .v1 import gateway_pb2 as api
from .v1.account_pb2 import AccountCommand
from .v1.journal_pb2 import Entry, EntryInput
from .v1.market_pb2 import MarketCommand

FIRST_ENTRIES = 8
END_OF_LOG = (1 << 63) - 1
PAGE_ENTRIES = 256
PAGE_BYTES = 1 << 20


def is_signed_key(client: Client, market: str, provider: bytes, key: bytes) -> bool:
    """Searches the provider's account for its stake, and the market's log only if it has changed its key since."""
    holder = client.gateway.parse_process(market)
    account = client.account_id(provider.hex())
    request = api.GetProcessRequest(process=client.gateway.parse_process(account), max_rows=1)
    head = client.gateway.call(request, api.GetProcessResponse).head.next_slot
    stakes = _signed_commands(client, account, _from_both_ends(head), provider, AccountCommand.Lock)
    changes = _signed_commands(client, market, [range(END_OF_LOG)], provider, MarketCommand.Offer)
    try:
        return any(
            lock.holder == holder
            and lock.act.action == "Join"
            and MarketCommand.Join.FromString(lock.act.body).offer.key == key
            for lock in stakes
        ) or any(change.offer.key == key for change in changes)
    except DecodeError:
        return False


def _from_both_ends(head: int) -> Iterator[range]:
    """All slots of a log. A worker's stake is among its newest entries, and a long-standing provider's among its oldest."""
    low, high, width = 0, max(0, head - FIRST_ENTRIES), FIRST_ENTRIES
    yield range(high, END_OF_LOG)
    while low < high:
        tail = max(low, high - width)
        front = min(low + width, tail)
        yield range(tail, high)
        yield range(low, front)
        low, high, width = front, tail, 2 * width


def _signed_commands(
    client: Client, log: str, ranges: Iterable[range], signer: bytes, command_type: type[M]
) -> Iterator[M]:
    """A log's commands of one type that the signer signed for this process and network."""
    gateway = client.gateway
    request = api.ReadEntriesRequest(process=gateway.parse_process(log), max_bytes=PAGE_BYTES)
    tags = {("Data-Protocol", "autonet"), ("Action", command_type.DESCRIPTOR.name), ("Network", client.network_id)}
    for slots in ranges:
        request.from_slot = slots.start
        while request.from_slot < slots.stop:
            request.max_entries = min(PAGE_ENTRIES, slots.stop - request.from_slot)
            page = gateway.retry(lambda: list(gateway.stream(request, api.ReadEntriesResponse, gateway.timeout)))
            if not page:
                break
            for response in page:
                item = signed_by(signer, EntryInput.FromString(Entry.FromString(response.entry).input).signed)
                if item and item.target == request.process.hash and tags.issubset(item.tags):
                    yield command_type.FromString(item.data)
            request.from_slot += len(page)
