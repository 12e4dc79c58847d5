"""Has a model behind `serve` call a tool of `autonet mcp`, with openai-agents and its default API."""

import asyncio
import json
import os
import sys

from agents import (
    Agent,
    ModelSettings,
    Runner,
    set_default_openai_client,
    set_tracing_disabled,
)
from agents.mcp import MCPServerStdio, create_static_tool_filter
from openai import AsyncOpenAI

SETTINGS = json.loads(sys.argv[1])


async def main():
    set_tracing_disabled(True)
    set_default_openai_client(AsyncOpenAI(base_url=SETTINGS["url"], api_key="unused"), use_for_tracing=False)
    command, *arguments = [*SETTINGS["program"], "mcp", "--root", SETTINGS["root"]]
    async with MCPServerStdio(
        {"command": command, "args": arguments, "env": dict(os.environ)},
        client_session_timeout_seconds=120,
        tool_filter=create_static_tool_filter(["inspect_data"]),
    ) as tools:
        agent = Agent(
            name="analyst",
            model="tools",
            mcp_servers=[tools],
            model_settings=ModelSettings(tool_choice="required", parallel_tool_calls=False, temperature=0, max_tokens=60),
        )
        result = await Runner.run(agent, 'Call inspect_data with the arguments {"data": "penguins.csv"}')
    items = {item.type: item for item in result.new_items}
    called = {"arguments": items["tool_call_item"].raw_item.arguments, "output": str(items["tool_call_output_item"].output)}
    print(json.dumps({**called, "answer": result.final_output}))


asyncio.run(main())
