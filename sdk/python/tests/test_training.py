"""Tests of train, load and the estimators. PythonTrainingTest runs each class, with AUTONET_PROGRAM set."""

import datetime
import io
import json
import multiprocessing
import os
import pickle
import pty
import re
import select
import signal
import struct
import subprocess
import sys
import tempfile
import unittest
import warnings
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import numpy as np
import pandas as pd
from sklearn.base import clone
from sklearn.compose import ColumnTransformer
from sklearn.exceptions import NotFittedError
from sklearn.model_selection import GridSearchCV, cross_val_score
from sklearn.pipeline import make_pipeline
from sklearn.preprocessing import OneHotEncoder, StandardScaler
from sklearn.utils.estimator_checks import check_estimator

import autonet
from autonet import AutonetClassifier, AutonetError, AutonetRegressor, AutonetWarning, connection
from autonet.frames import json_lines
from autonet.labels import Labels
from autonet.progress import listener

SDK = Path(__file__).resolve().parents[1]
PENGUINS = SDK.parents[1] / "examples/penguins.csv"
QUICK = {"rounds": 1, "progress": False}


def table(rows=150):
    """An ordinary frame, in which y follows from x and colour."""
    random = np.random.default_rng(1)
    frame = pd.DataFrame(
        {
            "x": random.normal(size=rows),
            "single": random.normal(size=rows).astype("float32"),
            "count": pd.array(random.integers(0, 50, rows), dtype="Int64"),
            "large": 2**60 + random.integers(0, 40, rows),
            "flag": pd.array(random.random(rows) < 0.5, dtype="boolean"),
            "colour": pd.Categorical(random.choice(["red", "grün", 'a "b",\nc'], rows)),
            "day": pd.Timestamp("2024-01-01") + pd.to_timedelta(random.integers(0, 700, rows), unit="D"),
            "seen": pd.Timestamp("2024-03-01", tz="Europe/Berlin")
            + pd.to_timedelta(random.integers(0, 5 * 10**15, rows), unit="ns"),
        },
        index=[f"row {number}" for number in range(rows, 0, -1)],
    )
    frame["y"] = np.where(frame["x"] + (frame["colour"] == "red") > 0.3, 10, -2)
    for offset, name in enumerate(["single", "count", "flag", "colour", "seen"]):
        frame.loc[frame.index[offset::17], name] = None
    return frame


def config(model):
    return json.loads((model.folder / "config.json").read_bytes())


def running():
    """The program that the next call would use."""
    (only,) = [each for each in connection._connections.copy() if not each.retired]
    return only.process


def script(name, text):
    Path(name).write_text(text)
    Path(name).chmod(0o700)
    return f"./{name}"


def fake_program(result):
    """A program whose result is this expression of the message."""
    imports = f"import pathlib, sys; sys.path.insert(0, {str(SDK / 'tests')!r}); import fake_program"
    return script("fake.py", f"#!{sys.executable}\n{imports}\nfake_program.serve(lambda message: {result})\n")


class InFolder(unittest.TestCase):
    """Runs each test in an empty folder, and checks that it leaves no temporary file."""

    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(os.chdir, Path.cwd())
        os.chdir(folder)
        self.temporary = folder / "tmp"
        self.temporary.mkdir()
        self.enterContext(mock.patch.object(tempfile, "tempdir", str(self.temporary)))
        self.enterContext(warnings.catch_warnings())
        warnings.simplefilter("ignore", AutonetWarning)

    def tearDown(self):
        # scikit-learn deletes the folders of its own checks only at exit.
        self.assertEqual([each for each in self.temporary.iterdir() if not each.match("sklearn_testing_*")], [])

    def refusal(self, code, call, *arguments, **options):
        with self.assertRaises(AutonetError) as raised:
            call(*arguments, **options)
        self.assertEqual(raised.exception.code, code, raised.exception)
        return str(raised.exception)

    def python(self, source, **environment):
        done = subprocess.run(
            [sys.executable, "-c", source], env=os.environ | environment, capture_output=True, check=False
        )
        self.assertEqual(done.returncode, 0, done.stderr.decode())
        return done.stdout.decode().strip()


class WithoutProgram(InFolder):
    def test_a_log_gets_the_status_every_ten_seconds(self):
        with mock.patch("sys.stderr", io.StringIO()) as log, mock.patch("time.monotonic", return_value=0) as clock:
            show = listener(True)
            for second in range(25):
                clock.return_value = second
                show(autonet.Progress("status", f"at {second}"))
        self.assertEqual(log.getvalue(), "... at 10\n... at 20\n")

    def test_a_narrow_terminal_keeps_the_time_left(self):
        with mock.patch("sys.stderr") as terminal, mock.patch.dict(os.environ, COLUMNS="40"):
            listener(True)(autonet.Progress("status", "reading a long name: 1 of 9 rows, about 8 s left"))
        terminal.write.assert_called_once_with("\r\x1b[2Kreading ... 1 of 9 rows, about 8 s left")

    def test_cells_keep_their_types_and_bits(self):
        frame = pd.DataFrame(
            {
                "double": [0.1 + 0.2, 5e-324, np.nan],
                "single": np.array([0.1, np.inf, np.nan], dtype="float32"),
                "nullable": pd.array([0.1, 1, None], dtype="Float32"),
                7: pd.array([2**63 - 1, -1, None], dtype="Int64"),
                "flag": pd.array([True, False, None], dtype="boolean"),
                "text": ["007", "NA", None],
                "more": ["None", 'é\n"', ""],
                "code": pd.Categorical([3, 1, None]),
                "time": pd.to_datetime(["2024-03-05 14:30", "2024-07-05 00:00", None]).tz_localize("Europe/Berlin"),
                "wait": pd.to_timedelta(["90s", "1ms", None]),
                "mixed": [datetime.date(2024, 3, 5), {"a": [1, None]}, pd.NA],
            }
        )
        rows = [json.loads(line) for line in json_lines(frame)]
        expected = {
            "double": [0.30000000000000004, 5e-324, None],
            "single": [0.1, float("inf"), None],
            "nullable": [0.1, 1.0, None],
            "7": [2**63 - 1, -1, None],
            "flag": [True, False, None],
            "text": ["007", "NA", None],
            "more": ["None", 'é\n"', ""],
            "code": [3, 1, None],
            "time": ["2024-03-05T14:30:00+01:00", "2024-07-05T00:00:00+02:00", None],
            "wait": [{"$seconds": 90.0}, {"$seconds": 0.001}, None],
            "mixed": ["2024-03-05", {"a": [1, None]}, None],
        }
        self.assertEqual(repr({name: [row[name] for row in rows] for name in rows[0]}), repr(expected))

    def test_whole_columns_are_spelled_as_their_cells_are(self):
        numbers = [1e16, 1e-5, -0.0, -np.inf, 123456.789]
        texts = ["%s", "\ud800", "", "\u2028", "%"]
        frame = pd.DataFrame({"100%": numbers, "%s": np.arange(5, dtype="uint8"), "t": pd.Series(texts, dtype=object)})
        rows = ({"100%": number, "%s": row, "t": texts[row]} for row, number in enumerate(numbers))
        self.assertEqual(list(json_lines(frame)), [json.dumps(row, separators=(",", ":")) + "\n" for row in rows])

    def test_rows_keep_their_order_across_chunks(self):
        frame = pd.DataFrame({"n": range(250_000, 0, -1)})
        self.assertEqual(list(json_lines(frame)), [f'{{"n":{n}}}\n' for n in frame["n"]])

    def test_columns_that_cannot_be_sent_are_named(self):
        for names in (["a", "a"], ["A b", "a_b"], [1, "1"]):
            self.refusal("COLUMN_DUPLICATE", list, json_lines(pd.DataFrame([[1, 2]], columns=names)))
        self.assertIn("'raw'", self.refusal("COLUMN_UNSUPPORTED", list, json_lines(pd.DataFrame({"raw": [b"x"]}))))

    def test_labels_are_saved_with_their_types(self):
        for labels, names in [
            (pd.Series([False, True]), ["false", "true"]),
            (pd.Series([False, True], dtype="boolean"), ["false", "true"]),
            (pd.Series([1, 2**60 + 1], dtype="Int64"), ["1", str(2**60 + 1)]),
            (pd.Series([0.1, 2], dtype="float32"), ["0.1", "2"]),
            (pd.Series(["007", "7"]), ["007", "7"]),
            (pd.Series(["False", " padded"]), ["false", "padded"]),
            (pd.Series(pd.Categorical(["high", "low"], ["low", "mid", "high"], ordered=True)), ["high", "low"]),
        ]:
            with self.subTest(labels.tolist()):
                Labels.of(labels[::-1], names).write(Path(), "hash", names)
                pd.testing.assert_series_equal(Labels.read(Path(), "hash", names).series(), labels)
        self.assertEqual(Labels.read(Path(), "another hash", ["1", "2"]).values, [1, 2])
        with self.assertWarnsRegex(AutonetWarning, r"never predicted: \[''\]"):
            Labels.of(pd.Series(["a", "b", ""]), ["a", "b"])

    def test_a_missing_program_says_how_to_install_it(self):
        with mock.patch.dict(os.environ, {"PATH": str(self.temporary), "AUTONET_PROGRAM": ""}):
            message = self.refusal("PROGRAM_MISSING", autonet.train, table(), label="y")
        self.assertRegex(message, "Java 17.*release archive.*PATH.*AUTONET_PROGRAM")
        self.assertIn("'nowhere'", self.refusal("PROGRAM_MISSING", autonet.train, "a.csv", program="nowhere"))

    def test_another_program_or_folder_is_refused(self):
        self.refusal("PROGRAM_FAILED", autonet.train, "a.csv", program="true")
        self.refusal("PROGRAM_FAILED", autonet.train, "a.csv", program="false")
        earlier = script("earlier", '#!/bin/sh\necho "USAGE: Unknown options: $1; see --help" >&2; exit 2')
        self.refusal("PROGRAM_OUTDATED", autonet.train, "a.csv", program=earlier)
        self.refusal("MODEL_NOT_FOUND", autonet.load, "nothing")
        Path("config.json").write_text('{"name": "other"}')
        self.refusal("MODEL_MALFORMED", autonet.load, ".")

    def test_keywords_become_flags_and_the_password_does_not(self):
        echo = fake_program("message")
        options = {"as_": "a; b", "new_option": [0, Path("@p")], "seed": None, "ignore": ["a,b", 0], "numeric": "c,d"}
        result = autonet.train("-a.csv", detach=np.True_, password="secret", program=echo, **options)
        self.assertEqual(result["password"], "secret")
        self.assertCountEqual(
            result["words"],
            ["train", "--json", "--detach", "--as=a; b", "--new-option=0", "--new-option=@p", "--ignore=a\\,b"]
            + ["--ignore=0", "--numeric=c", "--numeric=d", "--model=auto", "--out=model", "--", "./-a.csv"],
        )

    def test_a_program_is_reused_until_the_directory_or_the_environment_changes(self):
        fake = Path(fake_program("dict(home=str(pathlib.Path.home()), cwd=str(pathlib.Path.cwd()))")).absolute()

        def call():
            return autonet.train("a.csv", estimate=True, program=fake), running()

        first = call()
        self.assertEqual(call(), first)
        os.chdir(self.temporary)
        self.assertEqual(call()[0]["cwd"], str(Path.cwd()))
        self.assertEqual(first[1].wait(60), 0)
        with mock.patch.dict(os.environ, HOME="/elsewhere"):
            self.assertEqual(call()[0]["home"], "/elsewhere")

    def test_an_idle_or_dead_program_is_replaced(self):
        fake, used = fake_program("{}"), []

        def call():
            return autonet.train("a.csv", estimate=True, program=fake)

        for _ in range(5):
            self.assertEqual(call(), {})
            used.append(running())
            used[-1].kill()
        self.assertEqual(len(set(used)), 5)
        call()
        idle = running()
        with mock.patch.object(connection, "IDLE_SECONDS", 0.01):
            call()
            self.assertEqual(idle.wait(60), 0)
        self.assertEqual(call(), {})

    def test_a_model_whose_folder_was_replaced_is_never_used(self):
        def saved(scale):
            target = {"column": "y", "scale": scale}
            fields = {"model": "ab", "task": "regression", "family": "mlp", "labels": []}
            return json.dumps({"format": "autonet-model-1", "preprocessing": {"target": target}, **fields})

        # Stands for a run that ends with the model "cd", while another training writes the folder.
        racing = fake_program(f"pathlib.Path('model/config.json').write_text({saved(2)!r}) and dict(model='cd')")
        Path("model").mkdir()
        Path("model/config.json").write_text(saved(1))
        model = autonet.load("model", program=racing)

        self.refusal("MODEL_CHANGED", model.report, "a.csv")
        self.assertEqual(autonet.load("model").hash, model.hash)
        self.refusal("MODEL_CHANGED", model.predict, "a.csv")
        self.refusal("MODEL_CHANGED", model.save, "copy")
        self.refusal("MODEL_CHANGED", model.in_memory)
        self.refusal("MODEL_CHANGED", autonet.train, "a.csv", from_=model, program="false")
        self.refusal("MODEL_CHANGED", autonet.train, "a.csv", program=racing)

    def test_estimators_have_the_parameters_that_scikit_learn_expects(self):
        estimator = AutonetClassifier(rounds=2).set_params(seed=3, model="mlp")
        expected = {"model": "mlp", "program": None, "progress": False, "rounds": 2, "seed": 3}
        self.assertEqual(clone(estimator).get_params(), expected | {"n_jobs": None, "random_state": None})
        self.assertEqual(repr(estimator), "AutonetClassifier(model='mlp', rounds=2, seed=3)")
        for unfitted in (estimator, AutonetRegressor()):
            self.assertRaises(NotFittedError, unfitted.predict, [[1.0]])
        self.refusal("OPTIONS_INVALID", AutonetRegressor(out="m").fit, [[1.0]], [1.0])
        self.assertRaisesRegex(ValueError, "continuous", estimator.fit, [[1], [2]], [0.5, 1.5])
        self.assertRaisesRegex(ValueError, "inconsistent", estimator.fit, [[1], [2]], [0, 1, 1])
        for weights in ([1], [1, -1], [0, 0], [1, np.nan]):
            self.assertRaisesRegex(ValueError, "sample_weight", estimator.fit, [[1], [2]], [0, 1], weights)
        self.refusal("OPTIONS_INVALID", AutonetRegressor(weight="x0").fit, [[1.0]], [1.0], [1])

    def test_random_state_and_n_jobs_become_seed_and_threads(self):
        def options(**parameters):
            return AutonetRegressor(**parameters)._train_options()

        self.assertEqual(options(), {})
        self.assertEqual(options(random_state=0, n_jobs=3), {"seed": 0, "threads": 3})
        with mock.patch("os.cpu_count", return_value=6):
            self.assertEqual([options(n_jobs=n)["threads"] for n in (-1, -2, -9, 99)], [6, 5, 1, 64])
        random = np.random.RandomState(1)
        self.assertNotEqual(options(random_state=random), options(random_state=random))
        self.assertRaisesRegex(ValueError, "n_jobs", options, n_jobs=0)


class RoundTrip(InFolder):
    def test_a_frame_and_its_csv_give_the_same_model_and_predictions(self):
        frame = table()
        frame.to_csv("table.csv", index=False)
        model = autonet.train(frame, label="y", **QUICK)
        from_file = autonet.train("table.csv", label="y", out="from-file", **QUICK)

        self.assertEqual(model.hash, from_file.hash)
        self.assertEqual(model.family, "trees")
        inputs = config(model)["preprocessing"]["input"]
        self.assertCountEqual([each["column"] for each in inputs["numeric"] + inputs["categorical"]], frame.columns[:-1])
        predicted = autonet.load("model").predict(frame.drop(columns="y"))
        self.assertEqual(predicted.dtype, frame["y"].dtype)
        self.assertGreater((predicted == frame["y"]).mean(), 0.9)
        self.assertEqual(from_file.predict("table.csv"), predicted.tolist())

        self.assertFalse(model.verify()["reproduced"])
        self.assertTrue(model.in_memory().verify(frame, progress=False)["reproduced"])
        self.assertTrue(from_file.verify("table.csv", progress=False)["reproduced"])
        self.refusal("DOES_NOT_HOLD", model.verify, frame.iloc[1:])
        saved = json.loads(Path("model/python.json").read_bytes())
        saved["labels"]["values"].reverse()
        Path("model/python.json").write_text(json.dumps(saved))
        self.refusal("DOES_NOT_HOLD", autonet.load("model").verify)


class OneProgram(InFolder):
    def test_a_prediction_during_a_training_and_a_cancellation_use_the_same_program(self):
        frame = table()
        first = autonet.train(frame, label="y", out="frame", **QUICK)
        expected, program = first.predict_proba(frame), running()
        copy = pickle.loads(pickle.dumps(first.in_memory()))

        def predict_and_cancel(event):
            if event.text.startswith("training   "):
                with ThreadPoolExecutor() as threads:
                    for result in threads.map(lambda model: model.predict_proba(frame), [first, copy] * 3):
                        pd.testing.assert_frame_equal(result, expected)
                raise KeyboardInterrupt

        with self.assertRaises(KeyboardInterrupt):
            autonet.train(frame, label="y", model="mlp", rounds=100, steps=5000, progress=predict_and_cancel)
        self.assertFalse(Path("model").exists())
        self.refusal("USAGE", first.predict, "/dev/stdin")
        self.refusal("USAGE", first.generate, "a" * connection.MAX_MESSAGE_BYTES)
        self.refusal("COLUMN_UNSUPPORTED", first.predict, frame.assign(x=b"raw"))

        for row in range(3):
            alone = frame[row : row + 1]
            pd.testing.assert_frame_equal(first.predict_proba(alone), expected[row : row + 1])
            self.assertEqual(list(first.report(alone, keep="x")["predictions"][0]["kept"]), ["x"])

        second = autonet.train(frame.assign(y=-frame["y"]), label="y", out="frame", **QUICK)
        self.assertGreater((second.predict(frame) == -frame["y"]).mean(), 0.9)
        self.refusal("MODEL_CHANGED", first.predict, frame)
        self.assertEqual([row["probabilities"] for row in copy.report(frame)["predictions"]], expected.values.tolist())
        self.assertIs(running(), program)


class Lifetime(InFolder):
    def test_a_cancelled_training_continues_in_the_same_program(self):
        def cancel(event):
            if event.text.startswith("training   "):
                raise KeyboardInterrupt

        options, events = {"label": "y", "model": "mlp", "rounds": 4}, []
        self.assertRaises(KeyboardInterrupt, autonet.train, table(), progress=cancel, **options)
        program = running()
        model = autonet.train(table(), progress=events.append, **options)
        self.assertIn("resuming", [event.text.partition(" ")[0] for event in events])
        self.assertEqual(model.hash, autonet.train(table(), out="whole", progress=False, **options).hash)
        self.assertIs(running(), program)

    def test_a_fork_uses_its_own_program(self):
        frame = table()
        model = autonet.train(frame, label="y", **QUICK).in_memory()
        program = running()
        with multiprocessing.get_context("fork").Pool(1) as pool:
            pd.testing.assert_series_equal(pool.apply(model.predict, [frame]), model.predict(frame))
        self.assertIs(running(), program)

    def test_the_program_ends_with_a_killed_parent_whose_fork_keeps_the_pipe(self):
        # C's fork runs none of Python's handlers. Both processes then wait for the end of their input.
        source = """
import autonet, ctypes, os
try: autonet.train(no_such_flag=1)
except autonet.AutonetError: (only,) = autonet.connection._connections
libc = ctypes.PyDLL(None)
if libc.fork(): print(only.process.pid, flush=True)
libc.getchar()
os._exit(0)
"""
        with subprocess.Popen([sys.executable, "-c", source], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as python:
            program = os.pidfd_open(int(python.stdout.readline()))
            self.addCleanup(os.close, program)
            python.kill()
            self.assertEqual(select.select([program], [], [], 60)[0], [program])

    def test_a_program_that_is_killed_in_a_fit_leaves_no_data_and_is_replaced(self):
        scratch = Path("scratch").absolute()
        scratch.mkdir()
        self.enterContext(mock.patch.dict(os.environ, JAVA_TOOL_OPTIONS=f"-Djava.io.tmpdir={scratch}"))

        def kill(event):
            if event.text.startswith("training   "):
                running().kill()

        frame = table()
        estimator = AutonetClassifier("mlp", rounds=100, steps=5000, progress=kill)
        self.refusal("INTERRUPTED", estimator.fit, frame[["x"]], frame["y"])
        self.assertEqual(list(scratch.glob(".autonet-*/*")), [])
        self.refusal("USAGE", autonet.train, no_such_flag=1)


class Local(InFolder):
    def test_predictions_have_explanations_intervals_thresholds_and_tags(self):
        frame = table().rename(columns={"x": "Size X"})
        model = autonet.train(frame, label="y", model="trees", **QUICK).in_memory()
        chance = model.predict_proba(frame)[-2]
        terms = model.explain(frame, label=-2)
        self.assertEqual([terms.columns[0], terms.columns[-1]], ["Size X", "(base)"])
        pd.testing.assert_series_equal(1 / (1 + np.exp(-terms.sum(axis=1))), chance, check_names=False)
        self.assertEqual(list(model.predict(frame, threshold={-2: 0.8})), list(np.where(chance >= 0.8, -2, 10)))
        self.assertEqual(set(model.predict(frame, threshold={10: 0})), {10})
        self.refusal("OPTIONS_INVALID", model.predict, frame, explain=True)
        self.refusal("OPTIONS_INVALID", model.predict, frame, threshold=0.3)
        self.refusal("INPUT_INVALID", model.predict, frame.assign(single=30))
        with self.assertWarnsRegex(AutonetWarning, "far outside the training data"):
            marked = model.predict(frame.assign(single=30), keep_going=True)
        self.assertEqual(set(marked.attrs["warnings"]), {"column 'single' lies outside the training data"})

        model = autonet.train(frame, label="Size X", model="mlp", out="number", **QUICK)
        ranges = model.predict_interval(frame, 80)
        self.assertEqual(list(ranges["value"]), list(model.predict(frame)))
        self.assertGreater(frame["Size X"].between(ranges["low"], ranges["high"]).mean(), 0.6)
        self.assertEqual(list(model.predict_interval(frame[:0])), ["value", "low", "high"])

        frame["y"] = [["a", "b"] if y > 0 else ["c"] for y in frame["y"]]
        model = autonet.train(frame, label="y", task="tags", model="trees", out="tags", **QUICK)
        self.assertGreater((model.predict(frame).map(sorted) == frame["y"]).mean(), 0.8)
        self.assertEqual(sorted(model.predict_proba(frame)), ["a", "b", "c"])

    def test_users_text_stays_text_in_the_c_locale(self):
        source = r"""
import autonet, numpy as np, pandas as pd
label, codes = "-h\u00f6he, \"a\" $(b)", ["007", "7", "07"]
words = ["NA", "None", "=1+(2)", "gr\u00fcn,\n\"x\""]
frame = pd.DataFrame({"@code, x": codes * 40, 0: words * 30, "a,b": np.arange(120) % 7, label: words * 30})
model = autonet.train(frame, label=label, ignore="a,b", out="-o @\u00fc 'x'", rounds=2, progress=False)
assert (model.predict(frame) == frame[label]).all()
frame.to_csv("@\u00e9.csv", index=False)
assert len(model.predict_proba("@\u00e9.csv")) == 120
"""
        self.python(source, LANG="C", LC_ALL="C")
        model = autonet.load("-o @ü 'x'")
        self.assertCountEqual(model.classes, ["NA", "None", "=1+(2)", 'grün,\n"x"'])
        categories = {
            each["column"]: each["categories"] for each in config(model)["preprocessing"]["input"]["categorical"]
        }
        self.assertCountEqual(categories["@code,_x"], ["007", "7", "07"])
        self.assertCountEqual(categories["0"], model.classes)
        self.assertEqual(config(model)["preprocessing"]["input"]["numeric"], [])

    def test_empty_rows_are_predicted_and_string_labels_stay_strings_in_a_new_process(self):
        frame = table()[["x"]].assign(y=lambda rows: np.where(rows["x"] > 0, "1", "2"))
        frame.loc[frame.index[:3], ["x", "y"]] = None
        model = autonet.train(frame[:100], label="y", test=frame[100:], **QUICK)
        self.assertEqual(model.result["evaluation"]["examples"], 50)

        new = pd.DataFrame({"x": [np.nan, 2, np.nan, -2, np.nan]}, index=[9, 9, 3, 1, 0])
        probabilities = model.predict_proba(new)
        self.assertEqual(probabilities.index.tolist(), [9, 9, 3, 1, 0])
        self.assertEqual(probabilities.idxmax(axis="columns").tolist()[1::2], ["1", "2"])
        self.assertEqual(len(model.predict(new[:0])), 0)
        source = "import autonet, pandas; print(autonet.load('model').predict(pandas.DataFrame({'x': [-2]})).tolist())"
        self.assertEqual(self.python(source), "['2']")
        self.assertEqual([row["line"] for row in model.report(new)["predictions"]], [1, 2, 3, 4, 5])
        self.assertEqual(len(model.predict(pd.DataFrame({"x": np.zeros(100_001)}))), 100_001)

    def test_an_mlp_of_a_frame_equals_that_of_its_csv_and_can_be_continued(self):
        frame = table().assign(y=lambda rows: rows["y"] > 0)
        frame.to_csv("table.csv", index=False)
        model = autonet.train(frame, label="y", model="mlp", **QUICK)
        copy = model.save("copy")
        self.assertEqual(autonet.train("table.csv", label="y", model="mlp", out="csv", **QUICK).hash, model.hash)

        later = autonet.train(frame, from_=copy, **QUICK)
        self.assertEqual(later.predict(frame).dtype, bool)
        self.refusal("MODEL_CHANGED", model.predict, frame)

    def test_errors_have_the_programs_code(self):
        frame = table()
        self.assertIn("did you mean --label?", self.refusal("USAGE", autonet.train, frame, lable="y"))
        self.refusal("USAGE", autonet.train, frame, label="y", forced_errors=False)
        message = self.refusal("COLUMN_UNKNOWN", autonet.train, frame, label="z", detach=False, **QUICK)
        self.assertIn(": frame has no column 'z'", message)

    def test_an_estimate_is_returned_and_warnings_point_at_the_caller(self):
        frame = table().assign(leak=lambda rows: rows["y"])
        with self.assertWarnsRegex(AutonetWarning, "leak") as caught:
            estimate = autonet.train(frame, label="y", estimate=True, **QUICK)
        self.assertEqual(caught.filename, __file__)
        self.assertIn("cost", estimate)
        self.assertFalse(Path("model").exists())


class Interruption(InFolder):
    """Trains in another Python, whose terminal shows the progress."""

    SOURCE = f"""
import sys; sys.path.insert(0, {str(SDK / "tests")!r})
import signal; signal.signal(signal.SIGINT, signal.default_int_handler)
import autonet, test_training
frame, options = test_training.table(), dict(model="mlp", rounds=12, steps=300, progress=True)
"""

    def start(self, call):
        """Returns Python and a descriptor of the program's process, once the status shows a later round."""
        terminal, device = pty.openpty()
        self.addCleanup(os.close, terminal)
        python = subprocess.Popen(
            [sys.executable, "-c", self.SOURCE + call], stderr=device, env=os.environ | {"TMPDIR": str(self.temporary)}
        )
        self.addCleanup(python.kill)
        os.close(device)
        shown = b""
        while not re.search(rb"\r\x1b\[2Kround ([2-9]|1\d) of 12", shown):
            shown += os.read(terminal, 4096)
        child = int(subprocess.check_output(["pgrep", "-P", str(python.pid)]))
        program = os.pidfd_open(child)
        self.addCleanup(os.close, program)
        return python, program

    def test_ctrl_c_stops_the_program_and_the_same_call_continues(self):
        python, program = self.start("autonet.train(frame, label='y', **options)")
        self.assertEqual(list(self.temporary.iterdir()), [])
        python.send_signal(signal.SIGINT)
        self.assertEqual(python.wait(60), -signal.SIGINT)
        self.assertEqual(select.select([program], [], [], 60)[0], [program])
        self.assertFalse(Path("model").exists())

        events = []
        options = {"label": "y", "model": "mlp", "rounds": 12, "steps": 300}
        model = autonet.train(table(), progress=events.append, **options)
        self.assertEqual(len(list(Path(".autonet").glob("train-*"))), 1)
        self.assertIn("resuming", [event.text.partition(" ")[0] for event in events])
        self.assertEqual(len(model.result["rounds"]), 12)

    def test_a_killed_python_leaves_no_program_and_no_data(self):
        python, program = self.start("autonet.AutonetClassifier(**options).fit(frame[['x']], frame['y'])")
        (journal,) = self.temporary.iterdir()
        self.assertEqual(journal.stat().st_mode & 0o777, 0o700)
        python.kill()
        python.wait()
        self.assertEqual(select.select([program], [], [], 60)[0], [program])
        self.assertFalse(journal.exists())


class Conformance(InFolder):
    """scikit-learn's own checks. docs/programming/sdk.md lists the exceptions."""

    def check(self, estimator):
        sampled = "rows are held out and sampled, so a weight of 2 does not give the model of two copies"
        exceptions = {f"check_sample_weight_equivalence_on_{kind}_data": sampled for kind in ("dense", "sparse")}
        results = check_estimator(estimator, expected_failed_checks=exceptions, on_fail=None, on_skip=None)
        failed = {each["check_name"]: each["exception"] for each in results if each["status"] == "failed"}
        self.assertEqual(failed, {})
        self.assertEqual({each["check_name"] for each in results if each["status"] == "xfail"}, set(exceptions))

    def test_the_classifier_passes(self):
        self.check(AutonetClassifier(rounds=1, solvers=1))

    def test_the_regressor_passes(self):
        self.check(AutonetRegressor(rounds=1, solvers=1))


class Estimators(InFolder):
    def test_numbers_are_features_whatever_they_look_like_and_other_unread_columns_are_named(self):
        rows = np.arange(300)
        X = pd.DataFrame({"x": rows, "id": (rows * 7 % 300).astype(object), "code": np.where(rows < 9, 999, rows % 20)})
        X = X.assign(name=[f"person {row} of town" for row in rows], same=1, Skipped=rows)
        y = np.sin(rows / 30)
        with self.assertWarnsRegex(AutonetWarning, r"columns of X: \['name'\]"):
            fitted = AutonetRegressor(rounds=2, solvers=1, random_state=0, n_jobs=1, ignore="skipped").fit(X, y)
        self.assertGreater(fitted.score(X, y), 0.95)
        numeric = config(fitted.model_.save("saved"))["preprocessing"]["input"]["numeric"]
        self.assertEqual([each["column"] for each in numeric if "adjustment" not in each], ["code", "id", "x"])

    def test_a_row_of_totals_is_left_out_with_a_warning(self):
        sold = np.arange(100) * 7 % 31
        X = pd.DataFrame({"shop": ["north", "south"] * 50 + ["Total"], "sold": [*sold, sold.sum()]})
        with self.assertWarnsRegex(AutonetWarning, "1 row of totals"):
            AutonetRegressor(rounds=1, solvers=1).fit(X, X["sold"].to_numpy() * 2.5)

    def test_sample_weights_decide_the_probabilities(self):
        X, y = np.arange(600).reshape(-1, 1) % 2, np.tile(["a", "b", "c"], 200)
        fitted = AutonetClassifier(rounds=1, solvers=1).fit(X, y, sample_weight=np.tile([1, 0, 4], 200))
        np.testing.assert_allclose(fitted.predict_proba([[0]]), [[0.2, 0, 0.8]], atol=0.03)

    def test_a_classifier_of_a_frame_survives_pickling(self):
        frame = table()
        X, y = frame.drop(columns="y").assign(X=1.5), frame["y"].astype("Int64")
        fitted = pickle.loads(pickle.dumps(AutonetClassifier(rounds=1).fit(X, y)))

        self.assertEqual(list(Path().iterdir()), [Path("tmp")])
        self.assertEqual((fitted.n_features_in_, fitted.feature_names_in_.tolist()), (9, X.columns.tolist()))
        self.assertEqual(repr(fitted.classes_.tolist()), "[-2, 10]")
        self.assertGreater(fitted.score(X, y), 0.9)
        self.assertRaisesRegex(ValueError, "feature names", fitted.predict, X[X.columns[::-1]])
        self.assertEqual(autonet.load(fitted.model_.save("saved")).classes, [-2, 10])

    def test_probabilities_are_in_the_order_of_classes_for_any_labels(self):
        X = np.arange(120.0).reshape(-1, 1)
        for labels in (["9", "10", "b"], ["NA", "", "1"]):
            with self.subTest(labels):
                fitted = AutonetClassifier(rounds=2).fit(X, np.repeat(labels, 40))
                probabilities = fitted.predict_proba([[10], [60], [110]])
                self.assertEqual(fitted.classes_.tolist(), sorted(labels))
                self.assertEqual(fitted.classes_[probabilities.argmax(axis=1)].tolist(), labels)
                np.testing.assert_allclose(probabilities.sum(axis=1), 1, rtol=1e-12)

    def test_cross_validation_of_a_pipeline_with_sparse_columns(self):
        penguins = pd.read_csv(PENGUINS)
        columns = ColumnTransformer(
            [("words", OneHotEncoder(), ["island"]), ("numbers", StandardScaler(), ["bill_length_mm", "bill_depth_mm"])],
            sparse_threshold=1,
        )
        self.assertTrue(hasattr(columns.fit_transform(penguins), "toarray"))
        pipeline = make_pipeline(columns, AutonetClassifier(rounds=1))
        scores = cross_val_score(pipeline, penguins, penguins["species"], cv=2, n_jobs=2, error_score="raise")
        self.assertGreater(scores.min(), 0.85)

    def test_a_regressor_of_amounts_predicts_no_negative_value(self):
        X = np.random.default_rng(1).normal(size=(200, 2))
        regressor = AutonetRegressor("mlp", task="amount", rounds=1).fit(X, np.exp(2 * X[:, 0]))
        self.assertGreater(regressor.predict(3 * X).min(), 0)

    def test_grid_search_of_a_regressor_whose_label_has_few_values(self):
        X = np.random.default_rng(1).normal(size=(200, 2))
        y = (X[:, 0] > 0) * 3
        search = GridSearchCV(
            make_pipeline(StandardScaler(), AutonetRegressor(rounds=1)),
            {"autonetregressor__learning_rate": [0.001, 0.3]},
            cv=[(np.arange(150), np.arange(150, 200))],
            error_score="raise",
        ).fit(X, y)
        self.assertEqual(search.best_params_, {"autonetregressor__learning_rate": 0.3})
        self.assertGreater(search.best_score_, 0.8)
        self.assertEqual(search.best_estimator_[-1].model_.task, "regression")


class OtherModels(InFolder):
    """Needs LANGUAGE_MODEL, the folder of a tiny Llama."""

    def test_a_language_model_learns_from_a_frame_of_chats(self):
        chats = [[{"role": "user", "content": str(n)}, {"role": "assistant", "content": "yes"}] for n in range(60)]
        options = {"steps": 60, "batch": 1, "learning_rate": 0.02, **QUICK}
        model = autonet.train(pd.DataFrame({"messages": chats}), model=os.environ["LANGUAGE_MODEL"], **options)
        self.assertRegex(model.generate("-h 77", chat=True, temperature=0, stop=["a,b", "c"]), "^y")
        self.assertRegex(model.generate("-h 77", chat=True, temperature=0, quantize="int8"), "^y")
        self.refusal("OPTIONS_INVALID", model.predict_proba, "any.csv")

    def test_images_are_classified(self):
        random = np.random.default_rng(1)
        header = struct.pack("<2sI4xIIiiHH24x", b"BM", 54 + 192, 54, 40, 8, 8, 1, 24)
        for name, low in (("dark", 0), ("light", 156)):
            Path("photos", name).mkdir(parents=True)
            for number in range(30):
                pixels = random.integers(low, low + 100, 192, dtype=np.uint8)
                Path("photos", name, f"{number}.bmp").write_bytes(header + pixels.tobytes())
        model = autonet.train("photos", model="cnn", steps=40, **QUICK)
        self.assertEqual(model.predict("photos"), ["dark"] * 30 + ["light"] * 30)


class Notebook(InFolder):
    def test_the_example_runs_in_a_kernel_and_shows_progress(self):
        import nbclient
        import nbformat

        notebook = nbformat.read(SDK / "examples/train.ipynb", as_version=4)
        self.assertEqual([cell for cell in notebook.cells if cell.get("outputs")], [])
        nbclient.execute(notebook, cwd=str(Path.cwd()))

        outputs = [output for cell in notebook.cells for output in cell.get("outputs", [])]
        (progress,) = [output.data["text/plain"] for output in outputs if output.output_type == "display_data"]
        self.assertRegex(progress, r"(?s)round +accuracy.*saved")
        self.assertGreater(float(outputs[-1].data["text/plain"]), 0.85)


class Network(InFolder):
    """Needs NETWORK, the folder of network create, GATEWAY, MEMBERS, and the profile "owner"."""

    def keys(self, keystore, name):
        network = Path(os.environ["NETWORK"])
        password = (network / f"{keystore}.password").read_text().splitlines()[0]
        keystore = network / f"{keystore}.p12"
        return {"gateway": os.environ["GATEWAY"], "keystore": keystore, "password": password, "as_": name}

    def test_a_project_is_funded_through_a_gateway_and_found_again_with_a_profile(self):
        frame, job = table(), {"label": "y", "budget": 500, **QUICK}
        self.refusal("CONSENT_MISSING", autonet.train, frame, profile="owner", **job)
        self.assertRaisesRegex(
            AutonetError, "password", autonet.train, frame, publish_data=True, profile="owner", password="wrong", **job
        )
        funded = autonet.train(frame, publish_data=True, detach=True, **self.keys("owner", "owner"), **job)

        model = autonet.train(frame, publish_data=True, profile="owner", **job)
        self.assertEqual(model.result["project"], funded["project"])
        self.assertGreater((model.predict(frame) == frame["y"]).mean(), 0.9)
        resumed = autonet.train(resume=funded["project"], profile="owner", out="resumed", progress=False)
        self.assertEqual((resumed.hash, resumed.classes), (model.hash, [-2, 10]))

    def test_a_cancelled_project_still_gives_its_model(self):
        job = {"label": "y", "budget": 500, **QUICK, "model": "mlp", "rounds": 100}
        project = autonet.train(table(), publish_data=True, detach=True, profile="owner", **job)["project"]
        lines = []

        def cancel_after_the_first_round(event):
            lines.append(event.text)
            if event.type == "line" and event.text.startswith("    1 "):
                self.assertEqual(autonet.cancel(project, **self.keys("owner", "owner"))["process"], project)

        autonet.train(resume=project, profile="owner", progress=cancel_after_the_first_round)
        self.assertRegex("\n".join(lines), r"closed +after \d\d? of 100 rounds")
        self.assertTrue(autonet.cancel(project, profile="owner")["ended"])
        self.assertRaisesRegex(AutonetError, "password", autonet.cancel, project, profile="owner", password="wrong")

    def test_two_members_train_one_model_in_a_federation(self):
        frame = table(600)[["x", "colour", "y"]].astype({"y": str})
        Path("study.conf").write_text(
            f"name=python\nmembers={os.environ['MEMBERS']}\nlabel=y\nclasses=[10, -2]\npartner-sees-update=true\n"
            "epsilon=none\n"
        )

        with self.assertWarnsRegex(AutonetWarning, "other member"):
            preview = autonet.train(frame, federation="study.conf", dry_run=True, progress=False)
        self.assertIn("colour", preview["usedColumns"])
        Path("private.conf").write_text(Path("study.conf").read_text().replace("epsilon=none", "epsilon=3"))
        with self.assertWarnsRegex(AutonetWarning, "other member"):
            private = autonet.train(frame, federation="private.conf", dry_run=True, progress=False)
        self.assertEqual(private["usedColumns"], preview["usedColumns"])

        def take_part(member):
            keys = self.keys("b", f"solver-{member + 1}")
            return autonet.train(frame[member::2], federation="study.conf", out=f"m{member}", progress=False, **keys)

        with self.assertWarnsRegex(AutonetWarning, "other member"), ThreadPoolExecutor() as members:
            first, second = members.map(take_part, range(2))
        self.assertEqual((first.hash, first.classes), (second.hash, ["10", "-2"]))
        self.assertGreater((first.predict(frame) == frame["y"]).mean(), 0.85)


if __name__ == "__main__":
    unittest.main()
