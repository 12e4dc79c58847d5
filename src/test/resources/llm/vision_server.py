"""Serves a vision model of transformers with as much of OpenAI's chat completions as a judge needs."""

import base64
import io
import json
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

from PIL import Image
from transformers import AutoModelForImageTextToText, AutoProcessor

MAX_TOKENS = 8

processor = AutoProcessor.from_pretrained(sys.argv[1], do_image_splitting=False)
model = AutoModelForImageTextToText.from_pretrained(sys.argv[1]).eval()


def complete(request):
    images, messages = [], []
    for message in request["messages"]:
        parts = message["content"]
        if isinstance(parts, str):
            parts = [{"type": "text", "text": parts}]
        for part in parts:
            if part["type"] == "image_url":
                data = base64.b64decode(part["image_url"]["url"].split(",")[1])
                images.append(Image.open(io.BytesIO(data)))
                part["type"] = "image"
        messages.append({"role": message["role"], "content": parts})
    prompt = processor.apply_chat_template(messages, add_generation_prompt=True)
    inputs = processor(text=prompt, images=images or None, return_tensors="pt")
    output = model.generate(
        **inputs,
        max_new_tokens=min(MAX_TOKENS, request["max_tokens"]),
        do_sample=False,
        output_logits=True,
        return_dict_in_generate=True,
    )
    top = output.logits[0][0].log_softmax(-1).topk(20)
    listed = [
        {"token": processor.decode([token]), "logprob": logprob}
        for logprob, token in zip(top.values.tolist(), top.indices.tolist(), strict=True)
    ]
    new = output.sequences[0, inputs["input_ids"].shape[1] :]
    choice = {
        "message": {"content": processor.decode(new, skip_special_tokens=True)},
        "logprobs": {"content": [{"top_logprobs": listed}]},
    }
    return {"model": request["model"], "choices": [choice]}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        body = json.dumps(complete(request)).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


server = HTTPServer(("127.0.0.1", 0), Handler)
print(f"listening on http://127.0.0.1:{server.server_port}", flush=True)
server.serve_forever()
