"""Prints the mean-pooled, normalized embedding that transformers computes. Arguments: model folder, text."""

import sys

import torch
from transformers import AutoModel, PreTrainedTokenizerFast

folder, text = sys.argv[1:]
tokens = PreTrainedTokenizerFast(tokenizer_file=f"{folder}/tokenizer.json")(text, return_tensors="pt")
states = AutoModel.from_pretrained(folder)(**tokens).last_hidden_state
print(torch.nn.functional.normalize(states.mean(1))[0].tolist())
