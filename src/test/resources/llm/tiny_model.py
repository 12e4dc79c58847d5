"""Writes a one-layer Llama in GGUF: tiny_model.py FILE TOKENS.

Its tokens are bytes. It answers with one of the two TOKENS: each '@' in the prompt
makes the first more likely, and each '#' the second.
"""

import sys

import gguf
import numpy as np

WIDTH = 64
SPECIAL = ["<unk>", "<s>", "</s>"]
tokens = SPECIAL + [f"<0x{byte:02X}>" for byte in range(256)]

embedding = np.zeros((len(tokens), WIDTH), np.float32)
embedding[:, 0] = 1
output = np.zeros_like(embedding)
zero = np.zeros((WIDTH, WIDTH), np.float32)
copy = zero.copy()
for feature, (mark, answer) in enumerate(zip("@#", sys.argv[2], strict=True), 1):
    embedding[len(SPECIAL) + ord(mark), feature] = 1
    output[len(SPECIAL) + ord(answer), [0, feature]] = 2
    copy[feature, feature] = 1

model = gguf.GGUFWriter(sys.argv[1], "llama")
model.add_context_length(4096)
model.add_embedding_length(WIDTH)
model.add_feed_forward_length(WIDTH)
model.add_block_count(1)
model.add_head_count(1)
model.add_layer_norm_rms_eps(1e-5)
model.add_tokenizer_model("llama")
model.add_add_space_prefix(False)
model.add_token_list(tokens)
model.add_token_scores([0.0] * len(tokens))
kind = gguf.TokenType
model.add_token_types([kind.UNKNOWN, kind.CONTROL, kind.CONTROL] + [kind.BYTE] * 256)
model.add_tensor("token_embd.weight", embedding)
model.add_tensor("output.weight", output)
for name in ["output_norm", "blk.0.attn_norm", "blk.0.ffn_norm"]:
    model.add_tensor(f"{name}.weight", np.ones(WIDTH, np.float32))
# Without queries and keys, attention is the mean over the prompt.
for name in ["attn_q", "attn_k", "ffn_gate", "ffn_up", "ffn_down"]:
    model.add_tensor(f"blk.0.{name}.weight", zero)
for name in ["attn_v", "attn_output"]:
    model.add_tensor(f"blk.0.{name}.weight", copy)
model.write_header_to_file()
model.write_kv_data_to_file()
model.write_tensors_to_file()
model.close()
