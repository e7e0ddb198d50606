"""Writes the wheel of an installation, as the specification "Binary distribution format" describes it."""
import base64
import csv
import hashlib
import io
import shutil
import stat
import zipfile
from pathlib import Path
from typing import Sequence

from installation import Installation
from manylinux import oldest_tag
from project import DESCRIPTION, ROOT, VERSION, Files, tree

NAME = f"clusapi-{VERSION}"
INFO_FOLDER = NAME + ".dist-info"
_NATIVE_FOLDER = "clusapi/_native/"

# The plug-in has the name of its module, so that pytest loads it once if a test also lists it in pytest_plugins.
_ENTRY_POINTS = """\
[console_scripts]
clusctl = clusapi._clusctl:main

[pytest11]
clusapi.pytest_plugin = clusapi.pytest_plugin
"""


def metadata() -> bytes:
    return f"""\
Metadata-Version: 2.2
Name: clusapi
Version: {VERSION}
Summary: {DESCRIPTION}
License: MIT
Classifier: Framework :: Pytest
Classifier: Typing :: Typed
Requires-Python: >=3.9
Provides-Extra: pytest
Requires-Dist: pytest>=7; extra == "pytest"
Description-Content-Type: text/markdown

""".encode() + (ROOT / "README.md").read_bytes()


def _binaries(installation: Installation) -> Files:
    folder = _NATIVE_FOLDER + (installation.processor + "/bin/" if installation.is_windows else "")
    files = [*installation.binaries(), *installation.prefix.glob("wheel/*.so")]  # see cmake/install_wheel.cmake
    return {folder + file.name: file for file in files if file.suffix != ".pdb"}


def _platform(installation: Installation) -> str:
    """Returns the platform tag. It is a manylinux tag only if the binaries meet its rules."""
    if installation.is_windows or not shutil.which("objdump"):
        return installation.wheel_platform
    return installation.wheel_platform.replace("linux", oldest_tag(list(_binaries(installation).values())) or "linux")


def _record(contents: dict[str, bytes]) -> bytes:
    text = io.StringIO()
    rows = csv.writer(text)
    for name, data in contents.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip("=")
        rows.writerow([name, "sha256=" + digest, len(data)])
    rows.writerow([INFO_FOLDER + "/RECORD", "", ""])
    return text.getvalue().encode()


def write_wheel(output: Path, installation: Installation, others: Sequence[Installation] = ()) -> Path:
    """Returns the new file. A Windows wheel also gets the other bitness from `others`, for `clusctl run`."""
    files = {**tree(ROOT / "python/clusapi", "clusapi/"), **installation.manual("clusapi/manual/"),
             **installation.samples("clusapi/"),
             **tree(ROOT / "include", "clusapi/include/")}  # the manual refers to their comments
    for each in [installation, *(other for other in others if other.is_windows and installation.is_windows)]:
        files.update(_binaries(each))
    tag = "py3-none-" + _platform(installation)  # ctypes needs no ABI of Python
    contents = {name: file.read_bytes() for name, file in files.items()}
    contents[INFO_FOLDER + "/LICENSE"] = (ROOT / "LICENSE").read_bytes()
    contents[INFO_FOLDER + "/METADATA"] = metadata()
    contents[INFO_FOLDER + "/entry_points.txt"] = _ENTRY_POINTS.encode()
    contents[INFO_FOLDER + "/WHEEL"] = (
        f"Wheel-Version: 1.0\nGenerator: clusapi\nRoot-Is-Purelib: false\nTag: {tag}\n".encode())
    contents[INFO_FOLDER + "/RECORD"] = _record(contents)

    wheel = output / f"{NAME}-{tag}.whl"
    with zipfile.ZipFile(wheel, "w") as archive:
        for name, data in contents.items():
            entry = zipfile.ZipInfo(name)
            entry.external_attr = (stat.S_IFREG | (0o755 if name.startswith(_NATIVE_FOLDER) else 0o644)) << 16
            archive.writestr(entry, data, zipfile.ZIP_DEFLATED)
    return wheel
