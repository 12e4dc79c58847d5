"""Builds this machine's wheels, and uses them as an ordinary user without Java, in a folder with spaces and accents."""

import base64
import csv
import hashlib
import io
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from zipfile import ZipFile

CHECKOUT = Path(__file__).resolve().parents[3]
README_HASHES = re.findall(r"(?m)^ +\d .* ([0-9a-f]{8})$", (CHECKOUT / "README.md").read_text())
[GUIDE_SNIPPET] = re.findall(r"(?s)```python\n(.*?)```", (CHECKOUT / "docs/guides/train.md").read_text())
NOBODY = 65534
AS_USER = {"user": NOBODY, "group": NOBODY, "extra_groups": []} if os.geteuid() == 0 else {}
# Root's own Python may be in a folder that others cannot read.
PYTHON = "/usr/bin/python3" if AS_USER else sys.executable
FRAME = """
import autonet, pandas
penguins = pandas.read_csv("manchots é.csv")
model = autonet.train(penguins, label="species", out="du cadre", data_dir="cadre", progress=False)
assert (model.predict(penguins) == penguins.species).mean() > 0.95
assert autonet.Client is autonet.client.Client
print(model.hash)
"""


class Installed(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.home = Path(cls.enterClassContext(tempfile.TemporaryDirectory(suffix=" données de Łódź")))
        if AS_USER:
            os.chown(cls.home, NOBODY, NOBODY)
        shutil.copy(CHECKOUT / "examples/penguins.csv", cls.home / "manchots é.csv")
        subprocess.run([CHECKOUT / "deploy/release", "--wheels", "mes roues"], cwd=cls.home, check=True)
        cls.version = subprocess.check_output([CHECKOUT / "autonet", "--version"], text=True)
        cls.wheels = list(cls.home.glob("mes roues/*.whl"))
        sdk = next(cls.home.glob("mes roues/autonet_sdk*"))
        download = [sys.executable, "-m", "pip", "--python", PYTHON, "download", "-q", "--dest=others"]
        subprocess.run([*download, sdk, "pandas", "pip"], cwd=cls.home, check=True)
        cls.user(PYTHON, "-m", "venv", "--without-pip", "env")
        cls.install(*cls.wheels, "pandas")

    @classmethod
    def user(cls, *command, succeeds=True, **variables):
        environment = {"HOME": cls.home, "PATH": f"{cls.home}/env/bin", "JAVA_HOME": "/nowhere", "LC_ALL": "C"}
        environment |= {"AUTONET_CLASS_ARCHIVE": "off", **variables}
        done = subprocess.run(
            command, cwd=cls.home, env=environment, capture_output=True, encoding="utf-8", check=False, **AS_USER
        )
        assert (done.returncode == 0) == succeeds, done.stdout + done.stderr
        return done.stdout + done.stderr

    @classmethod
    def install(cls, *packages):
        pip = next(cls.home.glob("others/pip-*.whl")) / "pip"
        cls.user("python", pip, "install", "--no-compile", "--no-index", "--find-links=others", *packages)

    def test_the_shell_trains_to_the_readmes_hashes(self):
        printed = self.user("autonet", "train", "manchots é.csv", "--label=species", "--model=auto", "--out=modèle")
        first, *_, last = README_HASHES
        self.assertRegex(printed, f"(?s){first}.*saved +model {last} in modèle.*predict +autonet predict")
        self.assertIn("Gentoo", self.user("autonet", "predict", "modèle", "manchots é.csv"))

    def test_a_frame_trains_to_the_same_hash_without_an_activated_environment(self):
        self.assertRegex(self.user("env/bin/python", "-c", FRAME, PATH="/nowhere"), "^" + README_HASHES[-1])

    def test_the_version_and_the_commit_are_the_checkouts(self):
        self.assertEqual(self.user("autonet", "--version"), self.version)

    def test_the_guides_snippet_prints_predictions(self):
        shutil.copytree(CHECKOUT / "examples", self.home / "examples")
        self.assertRegex(self.user("python", "-c", GUIDE_SNIPPET), r"(?s)Adelie.*Chinstrap")

    def test_later_commands_load_classes_from_the_archive(self):
        self.user("autonet", "--version", AUTONET_CLASS_ARCHIVE="")
        deadline = time.monotonic() + 300
        while not list(self.home.glob(".cache/autonet/classes/*/classes.jsa")) and time.monotonic() < deadline:
            time.sleep(0.2)
        printed = self.user("autonet", "--version", AUTONET_CLASS_ARCHIVE="", _JAVA_OPTIONS="-Xlog:class+load")
        # From a path with spaces, Java 17 shares only the runtime's and the boot class path's classes.
        self.assertEqual(re.findall(r"java\.util\.jar\.JarFile source: (.*)", printed), ["shared objects file"])

    @unittest.skipUnless(os.uname().machine == "x86_64", "PyTorch is built for x86-64")
    def test_pytorch_is_asked_for_and_can_be_added(self):
        demo = ["autonet", "demo", "--rounds=1"]
        self.assertRegex(self.user(*demo, succeeds=False), r"ENGINE_UNAVAILABLE: .*PyTorch.*pip install DIR/pytorch/")
        self.install(*self.home.glob("mes roues/pytorch/*.whl"))
        self.assertIn("accuracy", self.user(*demo))

    def test_each_wheel_is_small_and_valid_and_requires_none_of_our_names(self):
        self.assertEqual(len(self.wheels), 4)
        for path in self.home.glob("mes roues/**/*.whl"):
            self.assertLess(path.stat().st_size, 100_000_000)
            info = "-".join(path.name.split("-")[:2]) + ".dist-info/"
            with ZipFile(path) as wheel:
                self.assertNotIn(b"Requires-Dist: autonet", wheel.read(info + "METADATA"))
                self.assertIn(b"Apache License", wheel.read(info + "licenses/LICENSE"))
                rows = list(csv.reader(io.StringIO(wheel.read(info + "RECORD").decode())))
                self.assertEqual([row[0] for row in rows], wheel.namelist())
                for name, digest, _ in rows[:-1]:
                    self.assertEqual(
                        base64.urlsafe_b64decode(digest[7:] + "="), hashlib.sha256(wheel.read(name)).digest()
                    )

    def test_the_runtime_has_its_licence_and_every_native_library_is_for_this_machine(self):
        runtime = next(self.home.glob("env/lib/*/site-packages/autonet_runtime"))
        self.assertIn("GNU General Public License", (runtime / "jre/legal/java.base/LICENSE").read_text())
        headers = {}
        for path in runtime.glob("lib/*.jar"):
            with ZipFile(path) as jar:
                names = [name for name in jar.namelist() if name.endswith((".so", ".dll", "lib", ".a"))]
                headers |= {name: jar.open(name).read(20) for name in names}
        for library in ("autonet-kernels", "rocksdb", "zstd", "tokenizers"):
            self.assertEqual(sum(library in name for name in headers), 1, library)
        machine = (runtime / "jre/bin/java").read_bytes()[18:20]
        self.assertEqual({(header[:4], header[18:]) for header in headers.values()}, {(b"\x7fELF", machine)})


if __name__ == "__main__":
    unittest.main()
