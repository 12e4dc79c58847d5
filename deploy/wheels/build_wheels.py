"""Builds wheels that need no Java, for one platform. Install them with: pip install DIR/*.whl

Without arguments, deploy/release builds the archive for servers instead.
"""

import argparse
import json
import re
import shutil
import subprocess
import sys
import tomllib
from collections.abc import Callable, Sequence
from pathlib import Path
from zipfile import ZipFile

from jdk import Jdk
from native_jars import complete, fits, for_platform, kernels, natives, with_xz
from steps import CHECKOUT, BuildError, cached, files_in, run
from wheel_file import Files, write_wheel

HERE = Path(__file__).resolve().parent
SDK = CHECKOUT / "sdk/python"
PROJECT = tomllib.loads((SDK / "pyproject.toml").read_text(encoding="utf-8"))["project"]
PACKAGE = "autonet_runtime"
LICENCES = {f"licenses/{name}": CHECKOUT / name for name in ("LICENSE", "NOTICE")}
RECIPE = [*sorted(HERE.glob("*.py")), *LICENCES.values(), SDK / "pyproject.toml"]
SUMMARIES = {
    "program": "The autonet command",
    "libraries": "Autonet's portable Java libraries",
    "java": "A Java runtime and native libraries for Autonet",
    "pytorch": "PyTorch's native libraries for Autonet",
}


def version_of(result: Path) -> str:
    """pip skips a wheel whose version is installed, so the version includes the inputs' fingerprint."""
    return f"{PROJECT['version']}+h{result.name}"


def wheel(part: str, tag: str, inputs: Sequence[str | Path], content: Callable[[], Files]) -> Path:
    """A wheel with a part of the package autonet_runtime."""

    def fill(folder: Path) -> None:
        metadata: dict[str, bytes | Path] = {**LICENCES}
        metadata["METADATA"] = (
            f"Metadata-Version: 2.1\nName: autonet-{part}\nVersion: {version_of(folder)}\n"
            f"Summary: {SUMMARIES[part]}\nRequires-Python: {PROJECT['requires-python']}\n"
        ).encode()
        if part == "program":
            metadata["entry_points.txt"] = f"[console_scripts]\nautonet = {PACKAGE}.__main__:main\n".encode()
        files = {f"{PACKAGE}/{name}": source for name, source in content().items()}
        write_wheel(folder, f"autonet_{part}", version_of(folder), tag, files, metadata)

    return files_in(cached(f"{part}-{tag}", [*inputs, *RECIPE], fill))[0]


def sdk_wheel() -> Path:
    """The package that sdk/python builds, with the fingerprint in its version."""

    def fill(folder: Path) -> None:
        run(sys.executable, "-m", "pip", "wheel", "-q", "--no-deps", "-w", folder, SDK)
        (built,) = folder.iterdir()
        with ZipFile(built) as source:
            files = {name: source.read(name) for name in source.namelist() if ".dist-info/" not in name}
            metadata = source.read(f"autonet_sdk-{PROJECT['version']}.dist-info/METADATA")
        built.unlink()
        metadata = re.sub(rb"(?m)^Version: .*", f"Version: {version_of(folder)}".encode(), metadata, count=1)
        write_wheel(folder, "autonet_sdk", version_of(folder), "any", files, {**LICENCES, "METADATA": metadata})

    sources = [file for file in files_in(SDK / "src") if file.parent.name != "v1"]
    recipe = [*RECIPE, SDK / "hatch_build.py", SDK / "README.md"]
    return files_in(cached("sdk", [*sources, *recipe, *files_in(CHECKOUT / "src/main/proto")], fill))[0]


def tree(folder: Path, base: Path) -> dict[str, Path]:
    return {file.relative_to(base).as_posix(): file for file in files_in(folder)}


def java_wheel(platform: str, tag: str, runtime: Path, jars: list[Path]) -> Path:
    def content() -> Files:
        whole = [complete(jar, platform) for jar in jars]
        return {
            **tree(runtime, runtime.parent),
            **{f"lib/{jar.name}": for_platform(jar, platform, {}) for jar in whole},
        }

    return wheel("java", tag, [runtime.parent.name, *jars], content)


def commit_file() -> Path:
    """The commit that --version prints; empty if it is unknown."""
    commit = subprocess.check_output([CHECKOUT / "deploy/commit"], text=True)
    return cached("commit", [commit], lambda folder: (folder / "commit").write_text(commit)) / "commit"


def program_wheel(jdk: Jdk, tag: str, jar: Path, required: list[Path]) -> Path:
    versions = dict(each.name.split("-")[:2] for each in required)
    build = json.dumps({"java": jdk.feature, "bootClassPath": jdk.allows_boot_providers, "wheels": versions})
    files = {
        **tree(HERE / PACKAGE, HERE / PACKAGE),
        **tree(CHECKOUT / "examples", CHECKOUT),
        **tree(CHECKOUT / "deploy/jvm-options", CHECKOUT / "deploy"),
    }
    added = {**kernels(jdk.platform), "META-INF/autonet-commit": commit_file()}
    return wheel(
        "program",
        tag,
        [build, jar, *files.values(), *added.values()],
        lambda: {**files, "build.json": build.encode(), "lib/autonet.jar": for_platform(jar, jdk.platform, added)},
    )


def pytorch_wheel(platform: str, tag: str, bindings: Path, library: Path) -> Path:
    return wheel(
        "pytorch",
        tag,
        [bindings, library],
        lambda: {
            f"pytorch/{bindings.name}": for_platform(bindings, platform, {}),
            f"pytorch/{library.name}": with_xz(library),
        },
    )


def require_one_platform(folder: Path, tag: str) -> None:
    def family(name: str) -> str:
        return re.sub(r"manylinux_\d+_\d+", "linux", name.rpartition("-")[2])

    for other in folder.glob("autonet_*.whl"):
        if family(other.stem) not in ("any", family(tag)):
            raise BuildError(f"FOLDER_IN_USE: {other} is for another platform; give each platform its own folder")


def deliver(built: Path, folder: Path) -> None:
    """Replaces the same wheel of an earlier build, because pip refuses two versions."""
    folder.mkdir(exist_ok=True)
    for old in folder.glob(built.name.split("-")[0] + "-*.whl"):
        old.unlink()
    print(shutil.copyfile(built, folder / built.name))


def build(folder: Path, jdk_home: Path | None, with_pytorch: bool) -> None:
    host = Jdk.of_this_machine()
    jdk = Jdk(jdk_home) if jdk_home else host
    runtime = jdk.link(host)
    tag = jdk.wheel_tag(runtime)
    folder.mkdir(parents=True, exist_ok=True)
    require_one_platform(folder, tag)

    subprocess.run([CHECKOUT / "src/main/incremental/build", "discard"], check=True)
    subprocess.run([CHECKOUT / "autonet", "--version"], stdout=subprocess.DEVNULL, check=True)
    newest = CHECKOUT / "target/run" / (CHECKOUT / "target/run/newest").read_text().strip()
    program = newest / "autonet.jar"
    (bindings,), (pytorch,) = newest.glob("pytorch-jni-*.jar"), newest.glob("pytorch-native-*.jar")
    jars = sorted(set(newest.glob("*.jar")) - {program, bindings, pytorch})
    native = [jar for jar in jars if natives(jar)]
    portable = {f"lib/{jar.name}": jar for jar in jars if jar not in native}

    required = [
        wheel("libraries", "any", list(portable.values()), lambda: portable),
        java_wheel(jdk.platform, tag, runtime, native),
    ]
    for built in (*required, program_wheel(jdk, tag, program, required), sdk_wheel()):
        deliver(built, folder)
    if with_pytorch and fits(pytorch, "", jdk.platform):
        deliver(pytorch_wheel(jdk.platform, tag, bindings, pytorch), folder / "pytorch")


def main() -> int:
    parser = argparse.ArgumentParser(
        "deploy/release", description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--wheels", type=Path, required=True, metavar="DIR", help="the folder for the wheels")
    parser.add_argument("--jdk", type=Path, help="an unpacked JDK, which sets the platform (default: this machine's)")
    parser.add_argument("--no-pytorch", action="store_true", help="leave out the optional wheel in DIR/pytorch")
    options = parser.parse_args()
    try:
        build(options.wheels, options.jdk, not options.no_pytorch)
        return 0
    except BuildError as error:
        print(error, file=sys.stderr)
    except subprocess.CalledProcessError as error:
        print(f"{error.output or ''}PROGRAM_FAILED: {error.cmd[0]} failed; see its messages above", file=sys.stderr)
    except OSError as error:
        print(f"WHEELS_NOT_BUILT: {error}; check that path, and the free space", file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main())
