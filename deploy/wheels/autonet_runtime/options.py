"""Chooses the JVM's options from the folder jvm-options, as the script autonet does. That script gives the reasons."""

import math
import os
import re
import sys
from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from pathlib import Path

# The class archive needs compressed pointers, which end at 32 GiB.
MAX_HEAP_MEBIBYTES = 30_000

NODE_MARGIN_MEBIBYTES = 2048

LARGE_HEAP = r"(?i)([3-9]|\d\d+)g|(2[1-9]\d\d|[3-9]\d{3}|\d{5,})m"


class Options:
    """The argument files, further flags and environment on Java `feature`. Without words, those of every JVM."""

    def __init__(self, folder: Path, words: Sequence[str] | None, feature: int, environment: Mapping[str, str]) -> None:
        self._folder = folder
        self._line = " ".join(words or ()) + " "
        self.files = ["common.args"]
        self.flags: list[str] = []
        self.first_jars = " ".join(self._rows("first-jars")).split()
        variables = dict(row.split("=", 1) for row in self._rows("variables"))
        self.environment = {**environment, **variables}
        self.low_priority = self._matches("worker *--low-priority")
        self.chains_signals = self._matches(
            "device | bench gpu | * --engine[ =][gG][pP][uU] | * --engine[ =][oO][pP][eE][nN][cC][lL]"
        )
        if feature >= 24:
            self.flags += ["--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"]
        if feature < 25:
            self.flags += ["-XX:+UnlockDiagnosticVMOptions", "-XX:GCLockerRetryAllocationCount=10000"]
        if words is not None:
            self._choose_for_command()
        if self._matches("* --engine[ =]djl"):
            for name in variables:
                del self.environment[name]

    def _rows(self, name: str) -> list[str]:
        lines = (self._folder / name).read_text(encoding="utf-8").splitlines()
        return [line for line in lines if line and not line.startswith("#")]

    def _matches(self, patterns: str) -> bool:
        return any(fnmatchcase(self._line, pattern + " *") for pattern in patterns.split(" | "))

    def _choose_for_command(self) -> None:
        rows = (row.split(maxsplit=3) for row in self._rows("commands"))
        kind, heap, collector, _ = next(row for row in rows if self._matches(row[3]))
        self.files.append(f"{kind}.args")
        if kind in ("compute", "serve"):
            self.files.append("table-rows.args")
        self._choose_cores()
        if self._choose_heap(self.environment.get("AUTONET_HEAP") or heap):
            self.files += [f"heap-{name}.args" for name in ("large", collector) if name != "-"]
        if tier := self.environment.get("AUTONET_TIER"):
            self.flags.append(f"-XX:TieredStopAtLevel={tier}")
        if kind != "short" and heap != "2g":
            if sys.platform == "linux" and os.uname().machine == "x86_64" and "avx512vl" in _read("/proc/cpuinfo"):
                self.flags.append("-XX:UseAVX=3")
            if heap == "75%" and "[madvise]" in _read("/sys/kernel/mm/transparent_hugepage/enabled"):
                self.flags.append("-XX:+UseTransparentHugePages")
        if self.low_priority:
            self.flags.append("-Dautonet.low-priority=true")
        if kind == "serve" and (self.environment.get("AUTONET_API_KEY") or self._matches("* --api-key-file*")):
            self.flags.append("-XX:ArchiveRelocationMode=1")
        if kind == "serve" and not self.environment.get("MALLOC_ARENA_MAX"):
            self.environment["MALLOC_ARENA_MAX"] = "2"

    def _choose_cores(self) -> None:
        given = " ".join(self.environment.get(name, "") for name in ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"))
        if sys.platform == "linux" and "ActiveProcessorCount" not in given and (limit := cpu_limit()):
            self.flags.append(f"-XX:ActiveProcessorCount={min(limit, len(os.sched_getaffinity(0)))}")

    def _choose_heap(self, heap: str) -> bool:
        """Adds its flag, and tells whether the heap is large."""
        limit = memory_limit()
        if share := re.fullmatch(r"([1-9]\d?)%(-2g)?", heap):
            machine = _read("/proc/meminfo").split()
            if not machine:
                self.flags += [f"-XX:MaxRAMPercentage={share[1]}", "-XX:+UseCompressedOops"]
                return True
            memory = min(int(machine[1]) >> 10, limit or sys.maxsize)
            margin = NODE_MARGIN_MEBIBYTES if share[2] else 0
            heap = f"{max(margin, min(memory * int(share[1]) // 100, memory - margin, MAX_HEAP_MEBIBYTES))}m"
        # The kernel kills a process at its limit without a message, so a default heap leaves a quarter for the rest.
        if limit and not self.environment.get("AUTONET_HEAP"):
            mebibytes = int(heap[:-1]) * (1024 if heap.endswith("g") else 1)
            heap = heap if mebibytes <= limit * 3 // 4 else f"{limit * 3 // 4}m"
        self.flags.append(f"-Xmx{heap}")
        return bool(re.fullmatch(LARGE_HEAP, heap))


def memory_limit() -> int | None:
    """The lowest limit of this control group and its parents, in MiB."""
    files = (f"{group}/{name}" for group in _groups("memory") for name in ("memory.max", "memory.limit_in_bytes"))
    return min((int(limit) >> 20 for file in files if (limit := _read(file).strip()).isdigit()), default=None)


def cpu_limit() -> int | None:
    """The same for CPU time, in cores and rounded up."""
    limits = []
    for group in _groups("cpu"):
        text = " ".join(_read(f"{group}/cpu.{name}") for name in ("max", "cfs_quota_us", "cfs_period_us"))
        if quota := re.fullmatch(r"\s*(\d+)\s+(\d+)\s*", text):
            limits.append(math.ceil(int(quota[1]) / int(quota[2])))
    return min(limits, default=None)


def _groups(controller: str) -> Iterator[str]:
    """The folders of this process's control groups and their parents, of version 2 or 1."""
    for line in _read("/proc/self/cgroup").splitlines():
        _, controllers, group = line.split(":", 2)
        if not controllers or controller in controllers.split(","):
            root = f"/sys/fs/cgroup/{controller}" if controllers else "/sys/fs/cgroup"
            yield from (f"{root}{each}".rstrip("/") for each in (Path(group), *Path(group).parents))


def _read(path: str) -> str:
    """A file of the Linux kernel, or nothing."""
    try:
        return Path(path).read_text(errors="replace") if sys.platform == "linux" else ""
    except OSError:
        return ""
