"""Prints the outputs of a folder's model-columns.onnx for a CSV file, using nothing else of the folder."""

import json
import sys

import onnx
import onnxruntime
import pandas as pd

graph, table = sys.argv[1:]
onnx.checker.check_model(graph, full_check=True)
session = onnxruntime.InferenceSession(graph, providers=["CPUExecutionProvider"])
rows = pd.read_csv(table, float_precision="round_trip")
inputs = {}
for column in onnx.load(graph).graph.input:
    cells = rows[column.name]
    if "since 1970" in column.doc_string:
        cells = (pd.to_datetime(cells) - pd.Timestamp(0)).dt.total_seconds()
    is_text = column.type.tensor_type.elem_type == onnx.TensorProto.STRING
    inputs[column.name] = cells.to_numpy().astype(str if is_text else float).reshape(-1, 1)
print(json.dumps([output.tolist() for output in session.run(None, inputs)]))
