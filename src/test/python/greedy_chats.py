"""Prints the ids of transformers' greedy reply to each chat: FOLDER CHATS TOKENS."""

import json
import sys

import torch
from transformers import AutoModelForCausalLM, AutoTokenizer


def main(folder: str, chats: str, tokens: str) -> None:
    torch.set_num_threads(1)
    model, problems = AutoModelForCausalLM.from_pretrained(folder, output_loading_info=True)
    if any(problems.values()):
        sys.exit(str(problems))
    tokenizer = AutoTokenizer.from_pretrained(folder)
    for chat in json.loads(chats):
        prompt = tokenizer.apply_chat_template(
            chat, add_generation_prompt=True, return_dict=True, return_tensors="pt"
        )
        ids = model.generate(**prompt, do_sample=False, max_new_tokens=int(tokens))
        print(ids[0, prompt["input_ids"].shape[1] :].tolist())


main(*sys.argv[1:])
