"""The installed package and its launcher on Windows. WindowsTest runs this in a folder that holds penguins.csv."""

import json
import subprocess
import sys
import unittest
import urllib.request
from pathlib import Path

import autonet
import pandas as pd

LABEL = "płeć *"


class WindowsTest(unittest.TestCase):
    def test_a_frame_trains_a_model_that_the_command_serves_until_it_is_terminated(self) -> None:
        frame = pd.read_csv("penguins.csv").rename(columns={"species": LABEL}).replace("Adelie", "Adélie Łódź")
        model = autonet.train(frame, label=LABEL, model="trees", rounds=1, out="Łódź 100%", progress=False)
        self.assertTrue(model.hash.startswith("3992971a"), model.hash)
        self.assertIn("Adélie Łódź", str(model.in_memory().predict(frame.head(1))))
        self.assertEqual([file for file in Path("Łódź 100%").glob("*.json") if b"\r" in file.read_bytes()], [])

        command = [Path(sys.executable).with_name("autonet.exe"), "serve", "Łódź 100%", "--name=*", "--port=0"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, encoding="utf-8") as server:
            try:
                self.assertIn("*: ", server.stdout.readline())
                url = server.stdout.readline().split()[1].removesuffix("/v1") + "/v1/predict?model=*"
                rows = frame.head(1).to_csv(index=False).encode()
                with urllib.request.urlopen(urllib.request.Request(url, rows, {"Content-Type": "text/csv"})) as answer:
                    self.assertIn("Adélie Łódź", str(json.load(answer)))
            finally:
                server.terminate()
            # The pipe stays open until the JVM has ended too.
            server.communicate(timeout=120)


if __name__ == "__main__":
    sys.stderr.reconfigure(encoding="utf-8")
    unittest.main()
