"""The decisions of the wheels' build that need no JDK."""

import os
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from build_wheels import deliver, require_one_platform
from jdk import Jdk
from native_jars import SPELLINGS, fits
from steps import KEPT, BuildError, cached


class Build(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.folder)))

    def jdk(self, version, system, machine, *folders):
        bundle = Path(tempfile.mkdtemp(dir=self.folder))
        home = bundle / ("Contents/Home" if system == "Darwin" else "")
        for name in ("bin", *folders):
            (home / name).mkdir(parents=True)
        (home / "release").write_text(f'JAVA_VERSION="{version}"\r\nOS_NAME="{system}"\r\nOS_ARCH="{machine}"\r\n')
        return Jdk(bundle)

    def test_a_jdk_names_its_platform(self):
        self.assertEqual(self.jdk("21.0.1", "Darwin", "aarch64").wheel_tag(self.folder), "macosx_11_0_arm64")
        self.assertEqual(self.jdk("25", "Windows", "amd64").wheel_tag(self.folder), "win_amd64")
        self.assertEqual(self.jdk("17", "Linux", "aarch64").wheel_tag(self.folder), "manylinux_2_34_aarch64")

    def test_an_unfit_jdk_is_refused_with_the_cause(self):
        host = self.jdk("17.0.1", "Linux", "x86_64")
        self.assertRaisesRegex(BuildError, "unpacked JDK", Jdk, self.folder / "jdk.zip")
        for cause, jdk in {
            "no jlink": host,
            "JAVA_TOO_OLD": self.jdk("1.8.0_392", "Windows", "amd64"),
            "is for aix-ppc64": self.jdk("17", "AIX", "ppc64"),
            "JMODS_MISSING": self.jdk("17", "Windows", "x86_64"),
            "JAVA_HOME to a JDK 21": self.jdk("21", "Windows", "x86_64", "jmods"),
        }.items():
            self.assertRaisesRegex(BuildError, cause, jdk.link, host)

    def test_the_runtime_is_linked_again_when_the_jdks_authorities_change(self):
        jdk = self.jdk("25", "Linux", "x86_64", "lib/security")
        (jdk.home / "bin/jlink").touch()
        with mock.patch("jdk.run") as jlink:
            for authorities in "aab":
                (jdk.home / "lib/security/cacerts").write_text(authorities)
                jdk.link(jdk)
        self.assertEqual(jlink.call_count, 2)

    def test_a_native_library_goes_only_to_its_platform(self):
        for entry, platforms in {
            "darwin/x86_64/libzstd-jni.dylib": ["macos-x86_64"],
            "win/amd64/libzstd-jni.dll": ["windows-x86_64"],
            "freebsd/amd64/libzstd-jni.so": [],
            "librocksdbjni-osx-arm64.jnilib": ["macos-aarch64"],
            "librocksdbjni-linux-aarch64.so": ["linux-aarch64"],
            "librocksdbjni-linux-aarch64-musl.so": [],
            "jni/Darwin/libjffi.jnilib": ["macos-x86_64", "macos-aarch64"],
            "com/sun/jna/win32-x86-64/jnidispatch.dll": ["windows-x86_64"],
            "com/sun/jna/linux-x86-64/libjnidispatch.so": ["linux-x86_64"],
            "com/sun/jna/darwin-aarch64/libjnidispatch.jnilib": ["macos-aarch64"],
            "jnilib/linux-x86_64/cu128/libdjl_torch.so": [],
        }.items():
            self.assertEqual([each for each in SPELLINGS if fits(Path("a-linux64.jar"), entry, each)], platforms, entry)

    def test_a_step_repeats_only_after_a_failure_or_for_new_content(self):
        source, fill = self.folder / "source", mock.Mock()
        source.write_text("a")
        self.assertRaises(OSError, cached, "step", [source], mock.Mock(side_effect=OSError))
        for text in "aabacde":
            source.write_text(text)
            result = cached("step", [source], fill)
        self.assertEqual((fill.call_count, len(os.listdir(result.parent))), (5, KEPT))

    def test_a_folder_holds_one_build_of_one_platform(self):
        wheels = self.folder / "wheels"
        for version in "12":
            built = self.folder / f"autonet_java-{version}-py3-none-linux_x86_64.whl"
            built.touch()
            deliver(built, wheels)
        self.assertEqual(os.listdir(wheels), [built.name])
        require_one_platform(wheels, "manylinux_2_34_x86_64")
        self.assertRaisesRegex(BuildError, "FOLDER_IN_USE", require_one_platform, wheels, "win_amd64")


if __name__ == "__main__":
    unittest.main()
