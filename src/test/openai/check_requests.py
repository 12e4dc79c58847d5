"""Validates a JSON list of chat requests against the openai package's types, which are generated from OpenAI's schema."""

import base64
import io
import json
import sys
from collections.abc import Iterator
from pathlib import Path

from openai.types.chat.completion_create_params import (
    CompletionCreateParamsNonStreaming,
)
from PIL import Image
from pydantic import TypeAdapter

SCHEMA = TypeAdapter(CompletionCreateParamsNonStreaming)


def plain(value):
    """Pydantic validates the items of an Iterable only when they are read."""
    if isinstance(value, dict):
        return {key: plain(item) for key, item in value.items()}
    if isinstance(value, (list, Iterator)):
        return [plain(item) for item in value]
    return value


def is_valid(request):
    """Validation drops unknown fields, so a valid request comes back unchanged."""
    try:
        return plain(SCHEMA.validate_python(request)) == request
    except ValueError:
        return False


def images(request):
    content = request["messages"][-1]["content"]
    return [] if isinstance(content, str) else [p for p in content if "image_url" in p]


requests = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
count = 0
for request in requests:
    assert is_valid(request), request
    for part in images(request):
        header, data = part["image_url"]["url"].split(",")
        image = Image.open(io.BytesIO(base64.b64decode(data, validate=True)))
        image.load()
        assert header == f"data:{image.get_format_mimetype()};base64", header
        count += 1

part = images(requests[0])[0]
part["image_url"] = part["image_url"]["url"]
assert not is_valid(requests[0]), "the check accepts a malformed image part"
print(f"{len(requests)} requests with {count} images are valid")
