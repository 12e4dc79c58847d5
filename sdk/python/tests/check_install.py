"""Trains and predicts with a freshly installed package, and prints the model's hash.

Usage: check_install.py CSV [frame]
"""

import importlib.util
import sys
from pathlib import Path

import autonet
from autonet import *  # This must not need the extras.

assert Path(autonet.__file__).is_relative_to(sys.prefix), autonet.__file__
assert "pandas" not in sys.modules
assert importlib.util.find_spec("sklearn") is None
try:
    from autonet import AutonetClassifier  # noqa: F401 - The import is what is tested.
except ImportError as error:
    assert "pip install scikit-learn" in str(error), error
else:
    raise AssertionError("an estimator was imported without scikit-learn")

data = sys.argv[1]
if sys.argv[2:] == ["frame"]:
    import pandas as pd

    data = pd.read_csv(data)
else:
    assert importlib.util.find_spec("pandas") is None

model = autonet.train(data, label="species", rounds=2)
predicted = list(autonet.load("model").predict(data))
truth = [line.split(",")[0] for line in Path(sys.argv[1]).read_text().splitlines()[1:]]
assert sum(left == right for left, right in zip(predicted, truth, strict=True)) > 0.95 * len(truth)
print(model.hash)
