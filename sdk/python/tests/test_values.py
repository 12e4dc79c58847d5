"""Tests of lists, Series and pretrained models. TrainedSaleTest runs them, with AUTONET_PROGRAM set.

MODELS is a folder with tiny models, and with a keystore whose identity p0 has funds at GATEWAY.
"""

import json
import os
import pickle
import shutil
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from test_training import QUICK, InFolder

import autonet

MODELS = Path(os.environ["MODELS"])
TEXTS = ["text", "007", "7", "NA", "null", "a\nb", "a b", " 1e3", '{"a": 1}', "good", "good", " "]


def buyer() -> dict[str, Any]:
    password = (MODELS / "keys.password").read_text()
    keys = {"gateway": os.environ["GATEWAY"], "keystore": MODELS / "keys.p12", "password": password, "as_": "p0"}
    return keys | {"budget": 1, "publish_model": True, "journal": "jobs", "progress": False}


class Values(InFolder):
    def test_an_encoder_gives_each_text_the_vector_of_its_file(self) -> None:
        model = autonet.load(MODELS / "bert", progress=False)
        Path("texts.jsonl").write_text("".join(json.dumps({"text": text}) + "\n" for text in TEXTS))
        autonet.predict(MODELS / "bert", "texts.jsonl", out="vectors.jsonl", no_cache=True, progress=False)
        expected = [json.loads(line)["embedding"] for line in Path("vectors.jsonl").read_text().splitlines()]

        for data in (TEXTS, tuple(TEXTS), np.array(TEXTS), "texts.jsonl", [{"text": text} for text in TEXTS]):
            self.assertEqual(model.predict(data), expected)
        self.assertEqual(len(set(map(tuple, expected))), len(set(TEXTS)))
        with ThreadPoolExecutor(3) as threads:
            self.assertEqual([alone for (alone,) in threads.map(model.predict, ([text] for text in TEXTS))], expected)
        series = pd.Series([*TEXTS, None], index=list("aabbcdefghijk"), name="review")
        vectors = pickle.loads(pickle.dumps(model)).predict(series, keep_going=True)
        self.assertEqual((list(vectors.index), vectors.tolist()), (list(series.index), [*expected, None]))
        self.assertEqual([bool(mark) for mark in vectors.attrs["warnings"]], [False] * 11 + [True] * 2)
        self.assertEqual(len(model.predict(["good"] * 1001)), 1001)
        self.assertEqual(model.predict([]), [])
        self.assertIn("[text]", self.refusal("INPUT_MISSING", model.predict, "my card was stolen"))
        for unusable in ([1, 2], {"a"}, ["a", {"text": "b"}]):
            self.assertRaises(TypeError, model.predict, unusable)

    def test_a_changed_folder_is_loaded_again(self) -> None:
        shutil.copytree(MODELS / "bert", "own")
        before = autonet.load("own").predict(["good"])
        shutil.copytree(MODELS / "other", "own", dirs_exist_ok=True, copy_function=shutil.copyfile)
        self.assertNotEqual(autonet.load("own").predict(["good"]), before)

    def test_heads_and_language_models_give_their_own_answers(self) -> None:
        classifier = autonet.load(MODELS / "classifier")
        texts = pd.Series(["good", "bad"], index=[9, 4])
        self.assertEqual(classifier.predict_proba(texts).idxmax(axis=1).to_dict(), classifier.predict(texts).to_dict())
        self.assertEqual(classifier.predict(["", None, np.nan, pd.NA]), classifier.predict([""]) * 4)
        ranker = autonet.load(MODELS / "ranker")
        pairs = [("good", "bad"), ("bad", "good bad")]
        scored = autonet.predict(ranker, pd.DataFrame(pairs, columns=["query", "text"]), as_frame=True, no_cache=True)
        self.assertEqual(ranker.predict(pairs), scored["score"].tolist())

        llama = autonet.load(MODELS / "llama", max_tokens=4, temperature=0)
        self.assertEqual(llama.predict(["a", "NA"]), [llama.generate("a"), llama.generate("NA")])
        self.assertEqual(llama.predict(["a"], template="N{text}"), [llama.generate("Na")])
        self.assertIn(llama.predict(["a"], choices=["x", "y"])[0], ["x", "y"])
        schema = {"properties": {"fine": {"type": "boolean"}}, "required": ["fine"]}
        self.assertEqual(list(llama.predict(["a"], schema=schema, max_tokens=60)[0]), ["fine"])
        fields = {"warning": "w", "error": "e", "line": "l", "finish": "f"}
        taken = {"properties": {name: {"const": text} for name, text in fields.items()}, "required": list(fields)}
        Path("schema.json").write_text(json.dumps(taken))
        for given in (taken, json.dumps(taken), "schema.json"):
            answered = llama.predict(pd.Series(["a"]), schema=given, max_tokens=150)
            self.assertEqual((answered.tolist(), answered.attrs), ([fields], {}))
        self.assertEqual([text is None for text in llama.predict(["", "a"], keep_going=True)], [True, False])
        self.refusal("OPTIONS_INVALID", llama.generate, "a", choices=["x", "y"])

    def test_a_trained_classifier_takes_texts_and_is_bought_as_a_frame(self) -> None:
        reviews = [f"{word} {'x' * size}" for size in range(20) for word in ("good", "bad")]
        data = pd.DataFrame({"review": reviews, "liked": [True, False] * 20})
        model = autonet.train(data, label="liked", text="review", model=MODELS / "bert", steps=2, **QUICK)
        texts = TEXTS[:-1]
        frame = pd.DataFrame({"review": texts, "id": "007"}, index=range(110, 0, -10))

        self.assertEqual(model.predict_proba(texts), model.predict_proba(frame).to_numpy().tolist())
        pd.testing.assert_series_equal(model.predict(frame["review"]), model.predict(frame))
        self.assertEqual(model.predict([{"review": "good"}, {"review": "NA"}]), model.predict(["good", "NA"]))
        self.assertIn("[text]", self.refusal("INPUT_MISSING", model.predict, "my card was stolen"))

        local = autonet.predict(model, frame, keep="id", as_frame=True, no_cache=True, progress=False)
        bought = autonet.infer(frame, model=model, keep="id", as_frame=True, **buyer())
        pd.testing.assert_frame_equal(bought, local)
        self.assertEqual((list(bought.index), set(bought["id"])), (list(frame.index), {"007"}))
        self.assertGreater(float(bought.attrs["report"]["cost"]), 0)
        autonet.infer(model, texts, out="bought.jsonl", as_frame=True, **buyer())
        receipt = autonet.receipt("bought.jsonl", texts, 1)
        self.assertEqual(receipt["source"], {"cells": {"review": "007"}})
        self.assertTrue(autonet.verify(receipt, recompute=True, base=model, progress=False)["holds"])

    def test_a_table_model_takes_dicts(self) -> None:
        frame = pd.DataFrame({"x": np.arange(60) % 20 / 2, "y": np.arange(60) % 20 > 9})
        model = autonet.train(frame, label="y", model="trees", **QUICK)
        self.assertEqual(model.predict([{"x": 0.5}, {"x": np.float32(9)}]), [False, True])
        pd.testing.assert_series_equal(model.predict(frame["x"]), model.predict(frame))
        self.assertIn("a dict for each row", self.refusal("INPUT_INVALID", model.predict, ["a"]))


if __name__ == "__main__":
    unittest.main()
