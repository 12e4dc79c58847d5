"""Runs MODEL.onnx on the tensor "input" of TENSORS.safetensors, and saves "output"."""

import sys

import onnxruntime
from safetensors.numpy import load_file, save_file

model, tensors = sys.argv[1:]
session = onnxruntime.InferenceSession(model, providers=["CPUExecutionProvider"])
save_file({"output": session.run(["output"], load_file(tensors))[0]}, tensors)
