"""Runs the script autonet and the wheels' launcher in one folder, with a Java that prints how it was started."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from unittest import mock

CHECKOUT = Path(__file__).resolve().parents[3]
OPTIONS = CHECKOUT / "deploy/jvm-options"
sys.path.insert(0, str(CHECKOUT / "deploy/wheels"))

from autonet_runtime import archive, options

JAVA = """#!/bin/sh
for word; do
  case $word in
    -XX:DumpLoadedClassList=classes.txt) echo rehearsed >classes.txt ;;
    -XX:SharedArchiveFile=new.jsa) cp classes.txt new.jsa ;;
  esac
done
for word; do
  case $word in
    @*.args) grep '^-' "${word#@}" ;;
    *) printf '%s\\n' "$word" ;;
  esac
done
env | grep -E '^(OMP|MKL|ATEN|ONEDNN|MALLOC|LC_ALL)' | sort
exit 7
"""


def commands():
    """A command for each glob in the table, and those that combine conditions."""
    rows = re.findall(r"(?m)^\w+ +\S+ +\S+ +(.*)", (OPTIONS / "commands").read_text())
    globs = {each for patterns in rows for each in patterns.split(" | ")}
    plain = [re.sub(r"\[(.).*?]", r"\1", each).replace("*", "x") for each in sorted(globs)]
    combined = ["", "demo --serve", "key create a --type=RSA", "worker --low-priority", "train a --engine djl"]
    combined += ["serve a --api-key-file=b", "serve --api-key-file b a"]
    return [each.split() for each in [*plain, *combined, "train a --label=b --text c", "trainer"]]


class Launchers(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory(suffix=" é"))).resolve()
        self.home = shutil.copytree(CHECKOUT / "deploy/wheels/autonet_runtime", self.root / "autonet_runtime")
        for name in (
            "autonet",
            "bcprov-1",
            "bcutil-1",
            "bcpkix-1",
            "picocli-1",
            "protobuf-java-3",
            "protobuf-java-util",
        ):
            self.write(f"lib/{name}.jar", "")
        self.write("jre/lib/modules", "")
        self.write("jre/bin/java", JAVA)
        shutil.copytree(OPTIONS, self.home / "jvm-options")
        shutil.copytree(OPTIONS, self.home / "deploy/jvm-options")
        self.shell = [shutil.copy(CHECKOUT / "autonet", self.home)]
        self.python = [sys.executable, "-S", "-m", "autonet_runtime"]
        self.use_java(17)

    def write(self, name, text):
        (self.home / name).parent.mkdir(parents=True, exist_ok=True)
        (self.home / name).write_text(text)
        (self.home / name).chmod(0o755)

    def use_java(self, feature, **wheels):
        self.write("jre/release", f'JAVA_VERSION="{feature}"\nIMPLEMENTOR="Debian"\n')
        self.write("build.json", json.dumps({"java": feature, "bootClassPath": True, "wheels": wheels}))

    def start(self, *command, status=7, **variables):
        environment = {"PATH": os.defpath, "HOME": self.root, "PYTHONPATH": self.root, "JAVA_HOME": self.home / "jre"}
        environment |= {"LC_ALL": "C", "AUTONET_CLASS_ARCHIVE": "off", **variables}
        done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False, timeout=60)
        self.assertEqual(done.returncode, status, done.stderr)
        return (done.stdout + done.stderr).splitlines()

    def test_both_read_every_rule_alike(self):
        for feature, variables in [(17, {}), (25, {"AUTONET_HEAP": "2g", "AUTONET_TIER": "4"})]:
            self.use_java(feature)
            for words in commands():
                chosen = options.Options(OPTIONS, words, feature, variables)
                added = [f"{name}={value}" for name, value in chosen.environment.items() if name not in variables]
                printed = self.start(*self.shell, "--jvm-options", *words, status=0, **variables)
                lines = [line for name in chosen.files for line in (OPTIONS / name).read_text().splitlines()]
                self.assertEqual(printed, [line for line in lines if line[0] == "-"] + chosen.flags + added, words)

    def test_each_kind_of_command_gets_its_files(self):
        for line, files in [
            ("status", "short heap-large"),
            ("node", "node heap-large"),
            ("serve model", "serve table-rows heap-large heap-serve"),
            ("train a.csv --label y", "compute table-rows heap-large heap-table"),
            ("train a.csv --label y --text=x", "compute table-rows heap-large heap-training"),
            ("infer --input=a.csv --check 5%", "compute table-rows heap-large"),
        ]:
            names = [f"{name}.args" for name in ["common", *files.split()]]
            without_heap = [name for name in names if not name.startswith("heap-")]
            self.assertEqual(options.Options(OPTIONS, line.split(), 17, {"AUTONET_HEAP": "3g"}).files, names)
            self.assertEqual(options.Options(OPTIONS, line.split(), 17, {"AUTONET_HEAP": "2g"}).files, without_heap)

    def test_autonet_tier_overrides_the_files(self):
        for launcher in (self.shell, self.python):
            tiers = [line for line in self.start(*launcher, "train", AUTONET_TIER="1") if "TieredStopAtLevel" in line]
            self.assertEqual(tiers[-1], "-XX:TieredStopAtLevel=1")

    def test_both_start_java_alike(self):
        def started(launcher, words):
            lines = self.start(*launcher, *words, AUTONET_PLUGINS=self.root, MALLOC_ARENA_MAX="5", AUTONET_HEAP="8g")
            main = lines.index("computer.autonet.app.Main")
            self.assertEqual(lines[main + 1 :][: len(words)], words)
            own = ("-Dautonet.command", "-Djava.awt", "archiving classes")
            return sorted(line for line in lines if not line.startswith(own))

        for words in (["train", "my *.csv", "--label=płeć", "", "$(x)"], ["serve"], ["--pipe=1", "--engine=djl"]):
            self.assertEqual(started(self.shell, words), started(self.python, words))

    def test_both_chain_signals_only_for_a_device(self):
        self.write("jre/lib/libjsig.so", "")
        self.write("jre/bin/java", '#!/bin/sh\necho "preloads $LD_PRELOAD"\nexit 7\n')
        for launcher in (self.shell, self.python):
            for line in ("device check", "train a --engine OpenCL", "serve a --engine gpu", "--pipe=1 2 --engine=opencl"):
                started = self.start(*launcher, *line.split(), LD_PRELOAD="libm.so.6")
                self.assertIn("preloads libjsig.so:libm.so.6", started)
            for line in ("node", "worker", "train opencl --engine cpu"):
                self.assertIn("preloads ", self.start(*launcher, *line.split()))

    def test_both_lower_a_workers_priority_on_request(self):
        self.write("jre/bin/java", '#!/bin/sh\necho "niceness $(nice)"\nexit 7\n')
        for launcher in (self.shell, self.python):
            self.assertIn("niceness 19", self.start(*launcher, "worker", "--low-priority", "--auto"))
            self.assertIn(f"niceness {os.nice(0)}", self.start(*launcher, "worker", "--auto"))

    def test_mcp_runs_like_the_pipe(self):
        mcp, pipe = (self.start(*self.shell, "--jvm-options", word, status=0) for word in ("mcp", "--pipe=1"))
        self.assertEqual(mcp, pipe)
        self.assertIn("-XX:+DisplayVMOutputToStderr", mcp)
        self.assertIn("-XX:TieredStopAtLevel=4", mcp)

    def test_the_dockerfile_has_the_variables_of_the_table(self):
        variables = [line for line in self.start(*self.shell, "--jvm-options", ":common", status=0) if line[0] != "-"]
        self.assertIn("ENV " + " ".join(variables), (CHECKOUT / "deploy/image/Dockerfile").read_text().splitlines())

    def test_the_script_follows_a_chain_of_relative_links(self):
        (self.root / "first").symlink_to("autonet_runtime/lib/second")
        (self.home / "lib/second").symlink_to("../autonet")
        self.assertIn(f"-Dautonet.home={self.home}", self.start(self.root / "first"))

    def test_the_heap_obeys_a_parent_control_group(self):
        files = {"/proc/meminfo": "MemTotal: 16777216 kB", "/proc/self/cgroup": "0::/a/b"}
        files |= {"/sys/fs/cgroup/a/b/memory.max": "max", "/sys/fs/cgroup/a/memory.max": "8589934592\n"}
        with mock.patch.object(options, "_read", lambda path: files.get(path, "")):
            self.assertIn("-Xmx6144m", options.Options(OPTIONS, ["train"], 17, {}).flags)
            for limit, heap in [(2, 1536), (3, 2048), (6, 4096), (16, 12288)]:
                files["/sys/fs/cgroup/a/memory.max"] = str(limit << 30)
                self.assertIn(f"-Xmx{heap}m", options.Options(OPTIONS, ["node"], 17, {}).flags)
            files.clear()
            self.assertIn("-XX:MaxRAMPercentage=75", options.Options(OPTIONS, ["train"], 17, {}).flags)

    def test_both_read_a_containers_limits_alike(self):
        cores = len(os.sched_getaffinity(0))
        version_1 = {"cpu/cpu.cfs_quota_us": "50000", "cpu/cpu.cfs_period_us": "100000"}
        cases = [
            ("0::/a/b", {"a/b/cpu.max": "max 100000", "a/cpu.max": "100000 100000"}, {}, [1, "2g"]),
            ("0::/", {"cpu.max": "150000 100000", "memory.max": 1 << 30}, {}, [min(2, cores), "768m"]),
            ("0::/", {"cpu.max": "900000000 100000", "memory.max": 1 << 30}, {"AUTONET_HEAP": "1g"}, [cores, "1g"]),
            ("0::/", {"cpu.max": "100000 100000"}, {"JAVA_TOOL_OPTIONS": "-XX:ActiveProcessorCount=3"}, ["2g"]),
            ("3:cpu,cpuacct:/docker/x", version_1, {}, [1, "2g"]),
            ("3:cpu,cpuacct:/", version_1 | {"cpu/cpu.cfs_quota_us": "-1"}, {}, ["2g"]),
        ]
        script = (CHECKOUT / "autonet").read_text()
        for index, (group, limits, variables, expected) in enumerate(cases):
            root = self.home / str(index)
            self.write(f"{index}/proc/self/cgroup", group + "\n")
            for name, limit in limits.items():
                self.write(f"{index}/sys/fs/cgroup/{name}", f"{limit}\n")
            self.write("autonet", re.sub("/proc/self/cgroup|/sys/fs/cgroup", f'"{root}"\\g<0>', script))
            printed = self.start(*self.shell, "--jvm-options", "status", status=0, **variables)
            with mock.patch.object(options, "_read", lambda path, root=root, read=options._read: read(f"{root}{path}")):
                chosen = options.Options(OPTIONS, ["status"], 17, variables).flags
            for flags in (printed, chosen):
                found = re.findall(r"(?:ActiveProcessorCount=|-Xmx)(\w+)", " ".join(flags))
                self.assertEqual(found, list(map(str, expected)), limits)

    def test_a_missing_wheel_or_plugin_folder_is_named(self):
        self.assertRegex(
            self.start(*self.python, status=2, AUTONET_PLUGINS="nowhere")[0], "^PLUGINS_UNUSABLE: .*nowhere"
        )
        self.use_java(17, autonet_java="1")
        self.assertRegex(self.start(*self.python, status=2)[0], "^INSTALL_INCOMPLETE: the wheel autonet_java-1")

    def test_the_archive_follows_the_first_command_and_ends_with_its_installation(self):
        def archives(**variables):
            lines = self.start(*self.python, status=0, AUTONET_CLASS_ARCHIVE="", **variables)
            return [Path(line.split("=")[1]) for line in lines if "SharedArchiveFile" in line]

        self.write("jre/bin/java", JAVA.replace("exit 7", ""))
        cache = self.root / ".cache/autonet/classes"
        self.assertEqual(archives(XDG_CACHE_HOME=self.home / "build.json"), [], "an unusable cache is no error")
        self.assertEqual(archives(), [])
        deadline = time.monotonic() + 300
        while not list(cache.glob("*/classes.jsa")) and time.monotonic() < deadline:
            time.sleep(0.05)
        archive.delete_unused(cache)
        self.assertEqual([file.read_text() for file in archives()], ["rehearsed\n"])

        os.utime(self.home / "lib/autonet.jar", (1, 1))
        archive.delete_unused(cache)
        self.assertEqual(list(cache.iterdir()), [])


if __name__ == "__main__":
    unittest.main()
