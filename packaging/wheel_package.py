"""Writes a Python wheel from a `cmake --install` prefix, following the specification "Binary distribution format"."""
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

# The wheel's entry_points.txt. The pytest plugin is registered under its module name, so that pytest does not load it
# twice if a test also lists it in pytest_plugins.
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
    # A library in wheel/ has OpenSSL linked statically, as manylinux requires (cmake/install_wheel.cmake). It comes
    # last, so that it replaces the ordinary library of the same name.
    files = [*installation.binaries(), *installation.prefix.glob("wheel/*.so")]
    return {folder + file.name: file for file in files if file.suffix != ".pdb"}


def _platform(installation: Installation) -> str:
    """Returns the wheel's platform tag. It is a manylinux tag only if objdump shows that the binaries qualify."""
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
    """Writes the wheel for `installation` into the folder `output`, and returns its path.

    A Windows wheel also gets the binaries of the Windows installations in `others`, so that `clusctl run` can load the
    library into both 32-bit and 64-bit programs.
    """
    files = {**tree(ROOT / "python/clusapi", "clusapi/"), **installation.manual("clusapi/manual/"),
             **installation.samples("clusapi/"),
             **tree(ROOT / "include", "clusapi/include/")}  # the packaged manual refers to the C headers
    for each in [installation, *(other for other in others if other.is_windows and installation.is_windows)]:
        files.update(_binaries(each))
    tag = "py3-none-" + _platform(installation)  # ABI tag "none": the package uses ctypes, not Python's C API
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
