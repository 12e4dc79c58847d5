"""The installed package and its launcher on Windows. WindowsTest runs this in a folder that holds penguins.csv."""

import itertools
import json
import os
import subprocess
import sys
import unittest
import urllib.request
from pathlib import Path

import autonet
import pandas as pd

LABEL = "płeć *"
PROGRAM = Path(sys.executable).with_name("autonet.exe")


class WindowsTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        frame = pd.read_csv("penguins.csv").rename(columns={"species": LABEL}).replace("Adelie", "Adélie Łódź")
        cls.model = autonet.train(frame, label=LABEL, model="trees", rounds=1, out="Łódź 100%", progress=False)
        cls.row = frame.head(1)

    def test_a_frame_gives_the_model_that_its_file_gives_on_linux(self) -> None:
        self.assertTrue(self.model.hash.startswith(os.environ["HASH_ON_LINUX"]), self.model.hash)
        self.assertIn("Adélie Łódź", str(self.model.in_memory().predict(self.row)))
        self.assertEqual([file for file in Path("Łódź 100%").glob("*.json") if b"\r" in file.read_bytes()], [])

    def test_an_agent_predicts_and_stays_in_its_folder(self) -> None:
        command = [PROGRAM, "mcp", "--root=."]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8") as server:
            ids = itertools.count()

            def send(**message: object) -> None:
                print(json.dumps({"jsonrpc": "2.0", **message}, ensure_ascii=False), file=server.stdin, flush=True)

            def ask(method: str, **params: object) -> str:
                send(id=next(ids), method=method, params=params)
                return str(json.loads(server.stdout.readline())["result"])

            def predict(**arguments: object) -> str:
                return ask("tools/call", name="predict", arguments={"model": "Łódź 100%", **arguments})

            ask("initialize", protocolVersion="2025-06-18", capabilities={}, clientInfo={"name": "a", "version": "1"})
            send(method="notifications/initialized")
            self.assertIn("Adélie Łódź", predict(rows=self.row.to_dict("records")))
            for name in (r"..\linux\penguins.csv", r"\penguins.csv", "C:penguins.csv", "aux.csv"):
                self.assertIn("PATH_REFUSED", predict(data=name))
            self.assertIn("FILE_UNUSABLE", predict(data="penguins.csv:stream"))
            self.assertIn("FILE_EXISTS", predict(data="penguins.csv", out="PENGUINS.CSV"))
            server.communicate(timeout=120)
        self.assertEqual(server.returncode, 0)

    def test_the_command_serves_the_model_until_it_is_terminated(self) -> None:
        command = [PROGRAM, "serve", "Łódź 100%", "--name=*", "--port=0"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, encoding="utf-8") as server:
            try:
                self.assertIn("*: ", server.stdout.readline())
                url = server.stdout.readline().split()[1].removesuffix("/v1") + "/v1/predict?model=*"
                rows = self.row.to_csv(index=False).encode()
                with urllib.request.urlopen(urllib.request.Request(url, rows, {"Content-Type": "text/csv"})) as answer:
                    self.assertIn("Adélie Łódź", str(json.load(answer)))
            finally:
                server.terminate()
            # The pipe stays open until the JVM has ended too.
            server.communicate(timeout=120)


if __name__ == "__main__":
    sys.stderr.reconfigure(encoding="utf-8")
    unittest.main()
