"""Uses the tools of `autonet mcp` with the official client, and plays the owner's part."""

import asyncio
import json
import os
import re
import shlex
import sys
from pathlib import Path

from mcp import Client, StdioServerParameters

SETTINGS = json.loads(sys.argv[1])
PROGRAM = SETTINGS["program"]
ROWS = [json.loads(SETTINGS.get("row", "{}"))]
MANUAL = Path(sys.argv[2])


def documented_tools():
    cells = re.findall(r"(?m)^\| (`[a-z][^|]*)\|", MANUAL.read_text(encoding="utf-8"))
    return {name for cell in cells for name in re.findall(r"`(\w+)`", cell)}


async def call(client, tool, code=None, **arguments):
    """Returns the result, which must have this error code or none."""
    reply = await client.call_tool(tool, arguments)
    result = reply.structured_content
    assert json.loads(reply.content[0].text) == result, reply
    assert (reply.is_error, result.get("code")) == (code is not None, code), result
    return result.get("untrusted", result)


async def owner(*words):
    process = await asyncio.create_subprocess_exec(*PROGRAM, *words, *SETTINGS["owner"], stdout=sys.stderr)
    assert await process.wait() == 0


async def finish(client, **arguments):
    status = await call(client, "start_training", out="model", **arguments)
    while status["state"] == "running":
        status = await call(client, "training_status", out="model", wait_seconds=30)
    return status


async def train_on_network(client):
    order = {"data": "penguins.csv", "label": "species", "solvers": 1, "rounds": 2, "budget": "3", "request_id": "t"}
    await call(client, "start_training", out="model", **order)
    while (await call(client, "show_allowance"))["spent"] == "0":
        await call(client, "training_status", out="model", wait_seconds=1)
    await call(client, "stop_training", out="model")
    return (await finish(client, **order))["result"]


async def train(client):
    for path in ["../outside.csv", "link.csv"]:
        await call(client, "inspect_data", "PATH_REFUSED", data=path)
    data = {"data": "penguins.csv", "label": "species"}
    assert "344" in (await call(client, "inspect_data", **data))["data"]
    assert (await call(client, "estimate_training", **data))["uploadBytes"] > 0
    await call(client, "start_training", "PATH_REFUSED", out="../model", **data)
    await call(client, "start_training", "DATA_NOT_ALLOWED", out="model", budget="1", request_id="t", **data)
    await call(client, "start_training", out="model", **data)
    assert (await call(client, "stop_training", out="model"))["state"] in ("stopped", "done")
    status = await finish(client, **data)
    assert status["result"]["metrics"]["accuracy"] > 0.9, status
    assert await call(client, "start_training", out="model", **data) == status
    predicted = await call(client, "predict", model="model", rows=ROWS)
    assert "Gentoo" in predicted["predictions"][0].values(), predicted


async def buy(client):
    market = (await call(client, "list_markets"))["markets"][0]["market"]
    provider = (await call(client, "list_markets", market=market))["providers"][0]["provider"]
    [seller] = (await call(client, "verify_peer", peer=provider))["ids"]
    assert seller["holder"] == "agent seller, for organisation shop", seller
    assert (await call(client, "verify_peer", chain="seller/tls.crt"))["ids"] == [seller]
    order = {"market": market, "provider": provider, "rows": ROWS}
    for request in ["1", "2", "2", "3"]:
        bought = await call(client, "buy_answer", request_id=request, **order)
        assert bought["answer"]["predictions"][0]["label"] == "Gentoo", bought
    refusal = await call(client, "buy_answer", "BEYOND_MANDATE", request_id="4", **order)
    await owner(*shlex.split(refusal["ownerCommand"])[1:])
    await call(client, "buy_answer", request_id="4", **order)
    allowance = await call(client, "show_allowance")
    assert allowance["allowanceLeft"] == "0.00025", allowance
    await owner("id", "revoke", allowance["id"])
    await call(client, "buy_answer", "REVOKED", request_id="5", **order)
    await call(client, "pay", "REVOKED", request_id="6", to=seller["id"], amount="0.0001")
    return seller["id"]


async def main():
    unexpected = []

    async def note(message):
        unexpected.append(message)

    arguments = [*PROGRAM[1:], "mcp", *SETTINGS["flags"]]
    server = StdioServerParameters(command=PROGRAM[0], args=arguments, env=dict(os.environ))
    async with Client(server, message_handler=note) as client:
        offered = {tool.name for tool in (await client.list_tools()).tools}
        assert offered == documented_tools(), offered ^ documented_tools()
        if "--publish-data" in arguments:
            result = await train_on_network(client)
        else:
            await train(client)
            result = {"seller": await buy(client)}
    assert not unexpected, unexpected
    print(json.dumps(result))


asyncio.run(main())
