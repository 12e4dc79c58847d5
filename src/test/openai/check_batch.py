"""Validates the output files of batch jobs against the openai package's types, which are generated from OpenAI's schema."""

import json
import sys
from pathlib import Path

from openai.types import Completion
from openai.types.chat import ChatCompletion
from openai.types.responses import Response
from pydantic import BaseModel

TYPES: dict[str, type[BaseModel]] = {
    "chat.completion": ChatCompletion,
    "text_completion": Completion,
    "response": Response,
}

lines = [json.loads(line) for name in sys.argv[1:] for line in Path(name).read_bytes().splitlines()]
for line in lines:
    assert list(line) == ["id", "custom_id", "response", "error"], line
    assert line["response"]["status_code"] == 200, line
    body = line["response"]["body"]
    TYPES[body["object"]].model_validate_json(json.dumps(body), strict=True)
print(f"{len(lines)} lines are valid")
