"""Uses the scripted models of AgentRequestsTest through the Responses API, with strict validation. Argument: base URL."""

import sys

import openai
from pydantic import BaseModel


class Search(BaseModel):
    query: str
    limit: int


class Count(BaseModel):
    n: int


client = openai.OpenAI(base_url=sys.argv[1], api_key="unused", max_retries=0, _strict_response_validation=True)
tools = [{"type": "function", "name": "search", "parameters": Search.model_json_schema(), "strict": True}]
agent = {"model": "agent", "instructions": "Be brief.", "tools": tools, "include": []}
question = [{"role": "user", "content": "Find three cats"}]

whole = client.responses.create(**agent, input=question)
with client.responses.stream(**agent, input=question) as stream:
    deltas = "".join(event.delta for event in stream if event.type.endswith(".delta"))
    streamed = stream.get_final_response()
reasoning, _, call = streamed.output
assert deltas == reasoning.content[0].text + whole.output_text + call.arguments
assert call.parsed_arguments == {"query": "cats", "limit": 3}

assert client.responses.parse(model="thinker", input="Count", text_format=Count).output_parsed == Count(n=1)
*_, cut = client.responses.create(model="thinker", input="Count", max_output_tokens=2, stream=True)
assert cut.type == "response.incomplete"

result = {"type": "function_call_output", "call_id": call.call_id, "output": "3"}
print(client.responses.create(**agent, input=[*question, *streamed.output, result]).output_text)
