"""Serves a text or vision model of transformers with as much of OpenAI's chat completions as a judge needs.

It computes a repeated request once, and only the part of a prompt that differs from the previous one.
"""

import base64
import functools
import io
import json
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

import torch
import transformers
from PIL import Image

MAX_TOKENS = 8
MAX_REASON_TOKENS = 60
NAME = sys.argv[1]
SEES = hasattr(transformers.AutoConfig.from_pretrained(NAME), "vision_config")

torch.set_grad_enabled(False)
if SEES:
    processor = transformers.AutoProcessor.from_pretrained(NAME, do_image_splitting=False)
    tokenizer = processor.tokenizer
    model = transformers.AutoModelForImageTextToText.from_pretrained(NAME).eval()
else:
    processor = tokenizer = transformers.AutoTokenizer.from_pretrained(NAME)
    model = transformers.AutoModelForCausalLM.from_pretrained(NAME).eval()


class PrefixCache:
    def __init__(self):
        self.ids, self.urls, self.cache = [], [], transformers.DynamicCache()

    def logits(self, ids, urls, pixels):
        """The scores of the next token. A prefix is reused only if it holds all images."""
        shared = 0
        while shared < min(len(self.ids), len(ids) - 1) and self.ids[shared] == ids[shared]:
            shared += 1
        if not shared or (urls and (urls != self.urls or model.config.image_token_id in ids[shared:])):
            shared, self.cache = 0, transformers.DynamicCache()
        else:
            self.cache.crop(shared)
            pixels = {}
        self.ids, self.urls = list(ids), urls
        output = model.model(torch.tensor([ids[shared:]]), past_key_values=self.cache, use_cache=True, **pixels)
        return model.lm_head(output.last_hidden_state[0, -1])


prefix = PrefixCache()


def encode(messages):
    urls = []
    for message in messages if SEES else []:
        if isinstance(message["content"], str):
            message["content"] = [{"type": "text", "text": message["content"]}]
        for part in message["content"]:
            if part["type"] == "image_url":
                urls.append(part["image_url"]["url"])
                part["type"] = "image"
    prompt = processor.apply_chat_template(messages, add_generation_prompt=True, tokenize=False)
    if not urls:
        return tokenizer.encode(prompt, add_special_tokens=False), urls, {}
    images = [Image.open(io.BytesIO(base64.b64decode(url.split(",")[1]))) for url in urls]
    inputs = processor(text=prompt, images=images, return_tensors="pt")
    return inputs["input_ids"][0].tolist(), urls, {key: inputs[key] for key in inputs if key.startswith("pixel")}


def generate(request):
    ids, urls, pixels = encode(request["messages"])

    def tokens(text):
        return tokenizer.encode(text, add_special_tokens=False)

    def write(start, limit):
        """Continues the answer greedily, up to a quotation mark."""
        before, written = ids + tokens(start), []
        while len(written) < limit and tokenizer.eos_token_id not in written and '"' not in tokenizer.decode(written):
            written.append(prefix.logits(before + written, urls, pixels).argmax().item())
        return tokenizer.decode(written, skip_special_tokens=True).split('"')[0]

    def score(start, word):
        before, total = ids + tokens(start), 0.0
        for token in tokens(word):
            total += prefix.logits(before, urls, pixels).log_softmax(-1)[token].item()
            before.append(token)
        return total

    if "response_format" not in request:
        return write("", min(MAX_TOKENS, request["max_tokens"]))
    # The judge's schema has only texts, and the words of the ruling.
    answer = {}
    for name, field in request["response_format"]["json_schema"]["schema"]["properties"].items():
        start = json.dumps({**answer, name: ""})[:-2]
        if "enum" in field:
            answer[name] = max(field["enum"], key=functools.partial(score, start))
        else:
            answer[name] = write(start, MAX_REASON_TOKENS)
    return json.dumps(answer)


@functools.lru_cache(maxsize=256)
def complete(body):
    request = json.loads(body)
    if not SEES and any(isinstance(message["content"], list) for message in request["messages"]):
        return 400, {"error": "this model takes no images"}
    return 200, {"model": request["model"], "choices": [{"message": {"content": generate(request)}}]}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        status, answer = complete(self.rfile.read(int(self.headers["Content-Length"])))
        body = json.dumps(answer).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


server = HTTPServer(("127.0.0.1", 0), Handler)
print(f"listening on http://127.0.0.1:{server.server_port}", flush=True)
server.serve_forever()
