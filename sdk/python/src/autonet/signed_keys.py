"""Accepts an encryption key from a gateway only with its owner's signature (MARKET-17)."""

from collections.abc import Iterator

from google.protobuf.message import DecodeError

from .client import Client
from .gateway import M
from .signed_items import signed_by
from .v1 import gateway_pb2 as api
from .v1.account_pb2 import AccountCommand
from .v1.journal_pb2 import Entry, EntryInput
from .v1.market_pb2 import MarketCommand

PAGE_ENTRIES = 256
PAGE_BYTES = 1 << 20


def is_signed_key(client: Client, market: str, provider: bytes, key: bytes) -> bool:
    """Reads the provider's account up to its stake, and the market's log only if it has changed its key since."""
    holder = client.gateway.parse_process(market)
    try:
        return any(
            lock.holder == holder
            and lock.act.action == "Join"
            and MarketCommand.Join.FromString(lock.act.body).offer.key == key
            for lock in _signed_commands(client, client.account_id(provider.hex()), provider, AccountCommand.Lock)
        ) or any(change.offer.key == key for change in _signed_commands(client, market, provider, MarketCommand.Offer))
    except DecodeError:
        return False


def _signed_commands(client: Client, log: str, signer: bytes, command_type: type[M]) -> Iterator[M]:
    """A log's commands of one type that the signer signed for this process and network."""
    gateway = client.gateway
    request = api.ReadEntriesRequest(process=gateway.parse_process(log), max_entries=PAGE_ENTRIES, max_bytes=PAGE_BYTES)
    tags = {("Data-Protocol", "autonet"), ("Action", command_type.DESCRIPTOR.name), ("Network", client.network_id)}
    while page := gateway.retry(lambda: list(gateway.stream(request, api.ReadEntriesResponse, gateway.timeout))):
        for response in page:
            item = signed_by(signer, EntryInput.FromString(Entry.FromString(response.entry).input).signed)
            if item and item.target == request.process.hash and tags.issubset(item.tags):
                yield command_type.FromString(item.data)
        request.from_slot += len(page)
