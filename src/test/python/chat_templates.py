"""Renders a chat (JSON) with each of a list of templates (JSON), using transformers."""

import json
import sys

from transformers.utils.chat_template_utils import render_jinja_template

chat, templates = map(json.loads, sys.argv[1:])
texts = [
    render_jinja_template(
        [chat], chat_template=template, add_generation_prompt=True, bos_token="<s>"
    )[0][0]
    for template in templates
]
print(json.dumps(texts))
