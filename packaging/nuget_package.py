"""Lays out the NuGet package, which serves .NET and C++ projects, and has `dotnet pack` write it."""
import os
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import Sequence

from installation import Installation
from project import DESCRIPTION, ROOT, VERSION, Files, tree

NOTICES = "THIRD-PARTY-NOTICES.txt"


def _files(installations: Sequence[Installation]) -> Files:
    files = {"build/native/clusapi.targets": ROOT / "dotnet/targets/native.targets",
             "build/LibraryResolver.cs": ROOT / "dotnet/targets/LibraryResolver.cs",
             "build/netstandard2.0/clusapi.targets": ROOT / "dotnet/targets/managed.targets",
             "buildTransitive/netstandard2.0/clusapi.targets": ROOT / "dotnet/targets/managed.targets"}
    for each in installations:
        # The third-party license notices differ between platforms, so each platform gets its own copy of that file.
        for name, file in each.manual("").items():
            files[f"licenses/{each.runtime}/{name}" if name == NOTICES else name] = file
        files.update(each.samples(""))
        files.update(tree(each.prefix / "include", "build/native/include/"))
        files.update({f"runtimes/{each.runtime}/native/{file.name}": file for file in each.binaries()})
        files.update({f"build/native/lib/{each.processor}/{file.name}": file for file in each.prefix.glob("lib/*.lib")})
    return files


def _add_aliases(library: Path) -> None:
    """Adds the files that .NET on Linux loads for DllImport("name") and DllImport("name.dll").

    Each is an empty library that depends on the real one. A copy would be loaded twice, with two tables of handles.
    """
    name = library.name.partition(".")[0]
    for alias in (name + ".so", name + ".dll.so"):
        subprocess.run([os.environ.get("CC", "cc"), "-shared", "-s", "-Wl,--no-as-needed,-rpath,$ORIGIN", library,
                        "-o", library.with_name(alias)], check=True)


def write_nuget_package(output: Path, installations: Sequence[Installation]) -> Path:
    """Writes one NuGet package with the binaries of all installations into the folder `output`. Returns its path."""
    with tempfile.TemporaryDirectory() as folder:
        contents = Path(folder, "contents")
        for name, file in _files(installations).items():
            (contents / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, contents / name)
        for library in sorted(contents.glob("runtimes/linux-*/native/*.so.*")):
            _add_aliases(library)
        subprocess.run(["dotnet", "pack", ROOT / "dotnet/src", "--nologo", "--disable-build-servers",
                        "--artifacts-path", Path(folder, "artifacts"), "--output", folder, f"-p:Version={VERSION}",
                        f"-p:Description={DESCRIPTION}", f"-p:PackageContents={contents}"], check=True)
        name = f"clusapi.{VERSION}.nupkg"
        output.mkdir(parents=True, exist_ok=True)
        # The package was built in the temporary folder because MSBuild cannot write to a path with an apostrophe.
        shutil.copy(Path(folder, name), output)
    return output / name
