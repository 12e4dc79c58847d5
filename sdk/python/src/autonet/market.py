"""Paid inference (docs/spec/market.md)."""

import json
import time
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Self

from cryptography.exceptions import InvalidTag

from .client import Client
from .encryption import Part, SealedRequest
from .errors import AutonetError, parse_error
from .gateway import LogEntry
from .ids import parse_hash, sha256, with_kind
from .intent import Intent
from .projects import Project
from .signed_keys import is_signed_key
from .v1 import gateway_pb2 as api
from .v1.account_pb2 import AccountCommand
from .v1.any_command_pb2 import AnyCommand
from .v1.journal_pb2 import EntryEvents, EntryInput
from .v1.market_pb2 import PROVIDER_STATUS_ACTIVE, MarketCommand, MarketEvent, MarketState

TAB_MILLIS = 30 * 24 * 3_600_000
GRACE_SECONDS = 600
MAX_PROVIDERS = 50
FUNCTION_ROUND = 1
DEFAULT_MAX_TOKENS = 128
CHAT_TEMPLATE_TOKENS = 256
AVOID_SECONDS = 600
MARKET_REFUSALS = {"NO_CAPACITY", "INSUFFICIENT_FUNDS"}
# With other codes, a provider could pass its decline off as the market's refusal.
DECLINE_CODES = {
    "INPUT_INVALID",
    "PROMPT_INVALID",
    "SETTINGS_INVALID",
    "CONTEXT_EXCEEDED",
    "MODEL_UNSUPPORTED",
    "NO_SUCH_MODEL",
    "TOO_LARGE",
    "TIMEOUT",
    "UNAVAILABLE",
}


@dataclass(frozen=True)
class PaidAnswer:
    """A provider's answer. `request` is the number that `autonet market challenge` takes."""

    output: dict[str, Any]
    request: int
    provider: str
    round: int
    cost: int


class Tab:
    """A budget locked in a market. The constructor attaches to a tab that is already open."""

    def __init__(self, client: Client, market: str, number: int) -> None:
        self.market = with_kind("market", market)
        self.number = number
        self._client = client
        self._avoided_until: dict[bytes, float] = {}
        self._signed_keys: set[tuple[bytes, bytes]] = set()

    @classmethod
    def open(cls, client: Client, market: str, budget: int) -> Self:
        market = with_kind("market", market)
        holder = client.gateway.parse_process(market)
        head, _ = _read_market(client, market)
        body = MarketCommand.OpenTab(agent=parse_hash(client.address)).SerializeToString()
        lock = AccountCommand.Lock(
            holder=holder,
            purpose="tab",
            amount=str(budget),
            until_millis=client.gateway.now_millis() + TAB_MILLIS,
            act=AnyCommand(kind=holder.kind, action="OpenTab", body=body),
        )
        receipt = client.submit(client.account_id(), lock)
        for entry in _follow(client, market, head.next_slot, GRACE_SECONDS):
            if EntryInput.FromString(entry.raw.input).from_process.entry_hash == receipt.entry_hash:
                if (refusal := EntryEvents.FromString(entry.raw.events).bounced).code:
                    raise AutonetError(refusal.code, f"{refusal.detail}; {refusal.remedy}")
                return cls(client, market, entry.raw.slot)
        raise _outcome_unknown()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def close(self) -> None:
        """Returns the unspent budget to the account."""
        try:
            self._client.submit(self.market, MarketCommand.CloseTab(tab=self.number))
        except AutonetError as error:
            if error.code != "NO_SUCH_LOCK":
                raise

    def ask(
        self, request: Mapping[str, Any], max_price: int | None = None, providers: Collection[str] | None = None
    ) -> PaidAnswer:
        """Tries the providers of the best model on offer, cheapest first. At most one is paid.

        A request is, for example, {"rows": [...]} or {"messages": [...]}. A price is per input or per token.
        `providers` are the only addresses that may read it; by default, any that the gateway lists.
        """
        plaintext = json.dumps(request, ensure_ascii=False, allow_nan=False).encode()
        inputs = [request[name] for name in ("rows", "texts", "images", "samples") if name in request]
        tokens = len(plaintext) + CHAT_TEMPLATE_TOKENS + request.get("max_tokens", DEFAULT_MAX_TOKENS)
        _, state = _read_market(self._client, self.market)
        failures: dict[bytes, AutonetError] = {}
        intent = Intent()
        for provider in self._ranked(state, max_price, providers):
            outcome = self._attempt(
                provider, plaintext, len(inputs[0]) if inputs else tokens, state.terms.answer_millis, intent
            )
            if isinstance(outcome, PaidAnswer):
                # The request was valid, so those that failed it are unreliable.
                for failed, error in failures.items():
                    if error.code not in MARKET_REFUSALS:
                        self._avoid(failed)
                return outcome
            failures[provider.key] = outcome
        raise next(iter(failures.values()), AutonetError("NO_PROVIDER", "no offer fits; see autonet market show"))

    def _avoid(self, provider: bytes) -> None:
        self._avoided_until[provider] = time.time() + AVOID_SECONDS

    def _is_unreliable(self, provider: MarketState.ProvidersPair) -> bool:
        return provider.value.history.convicted > 0 or self._avoided_until.get(provider.key, 0) > time.time()

    def _ranked(
        self, state: MarketState, max_price: int | None, providers: Collection[str] | None
    ) -> list[MarketState.ProvidersPair]:
        allowed = None if providers is None else set(map(parse_hash, providers))
        if state.terms.HasField("function"):
            ranks = {FUNCTION_ROUND: 0}
        else:
            models = Project(self._client, state.terms.project.hash.hex()).models()
            ranks = {model.round: model.rank for model in models if not model.HasField("withdrawn_by")}
        usable = [
            row
            for row in state.providers
            if row.value.status == PROVIDER_STATUS_ACTIVE
            and row.value.offer.round in ranks
            and (allowed is None or row.key in allowed)
            and (max_price is None or int(row.value.offer.price) <= max_price)
        ]
        best = min((row.value.offer.round for row in usable), key=lambda number: ranks[number], default=0)
        usable.sort(key=lambda row: (self._is_unreliable(row), int(row.value.offer.price)))
        return [row for row in usable if row.value.offer.round == best]

    def _attempt(
        self, provider: MarketState.ProvidersPair, plaintext: bytes, units: int, answer_millis: int, intent: Intent
    ) -> PaidAnswer | AutonetError:
        """Returns the failures that cost nothing, and raises all others."""
        offer = provider.value.offer
        if (provider.key, offer.key) not in self._signed_keys:
            if not is_signed_key(self._client, self.market, provider.key, offer.key):
                detail = f"the gateway shows an encryption key for {provider.key.hex()} without its signature"
                return AutonetError("KEY_UNVERIFIED", f"{detail}; use another gateway")
            self._signed_keys.add((provider.key, offer.key))
        sealed = SealedRequest(offer.key, self.number, plaintext)
        ask = MarketCommand.Ask(
            tab=self.number,
            provider=provider.key,
            round=offer.round,
            price=offer.price,
            units=units,
            envelope=sealed.envelope,
            hint=self._hint(sealed.salt),
            salt_hash=sha256(sealed.salt),
            input=sealed.input,
        )
        try:
            number = self._client.signer.submit(self.market, ask, intent).slot
        except AutonetError as error:
            if error.code not in MARKET_REFUSALS:
                raise
            return error
        price = offer.price
        for entry in _follow(self._client, self.market, number, answer_millis / 1000 + GRACE_SECONDS):
            for asked in entry.events(MarketEvent.Asked):
                if asked.request == number:
                    price = asked.state.price  # It may have fallen since the offer was read.
            for answer in entry.events(MarketEvent.Answered):
                if answer.request == number:
                    output = self._output(provider.key, sealed, answer)
                    return PaidAnswer(output, number, provider.key.hex(), offer.round, answer.units * int(price))
            for declined in entry.events(MarketEvent.Declined):
                if declined.request == number:
                    return _reason(sealed, declined)
            if any(missed.request == number for missed in entry.events(MarketEvent.Missed)):
                return AutonetError("TIMEOUT", "the provider did not answer in time; retry, nothing was charged")
        raise _outcome_unknown()

    def _output(self, provider: bytes, sealed: SealedRequest, answer: MarketEvent.Answered) -> dict[str, Any]:
        with suppress(InvalidTag, ValueError, TypeError, RecursionError):
            output = {**json.loads(sealed.open(Part.OUTPUT, answer.output))}
            if isinstance(output.get("predictions"), list) or isinstance(output.get("text"), str):
                return output
        self._avoid(provider)
        raise AutonetError("ANSWER_INVALID", f"the answer is malformed; challenge request {answer.request}")

    def _hint(self, salt: bytes) -> bytes:
        """Lets the holder of the key recover the salt from the log, to challenge the answer."""
        pad = self._client.signer.key.salt(self._client.gateway.parse_process(self.market), sha256(salt).hex())
        return bytes(a ^ b for a, b in zip(salt, pad, strict=True))


def _read_market(client: Client, market: str) -> tuple[api.Head, MarketState]:
    request = api.GetProcessRequest(process=client.gateway.parse_process(market), max_rows=MAX_PROVIDERS)
    response = client.gateway.call(request, api.GetProcessResponse)
    state = MarketState.FromString(response.state)
    if not state.HasField("terms"):
        raise AutonetError("NO_SUCH_PROCESS", f"there is no {market}; check the id")
    return response.head, state


def _follow(client: Client, market: str, from_slot: int, seconds: float) -> Iterator[LogEntry]:
    """The log after money was committed, when a lost connection must not look safe to retry."""
    try:
        yield from client.gateway.watch(market, from_slot, seconds)
    except AutonetError as error:
        raise _outcome_unknown() from error


def _reason(sealed: SealedRequest, declined: MarketEvent.Declined) -> AutonetError:
    with suppress(InvalidTag):
        error = parse_error(sealed.open(Part.REASON, declined.reason).decode(errors="replace"), "UNAVAILABLE")
        if error.code in DECLINE_CODES:
            return error
    return AutonetError("UNAVAILABLE", "the provider declined without a reason; retry, nothing was charged")


def _outcome_unknown() -> AutonetError:
    return AutonetError("OUTCOME_UNKNOWN", "money may have been locked or spent; see autonet market show")
