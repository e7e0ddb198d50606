"""Builds a wheel from each `cmake --install` prefix, and one NuGet package from them all. Runs on Linux and Windows."""
import argparse
import shutil
import subprocess
from pathlib import Path

from installation import Installation
from nuget_package import write_nuget_package
from wheel_package import write_wheel


def _installation(argument: str) -> Installation:
    runtime, _, prefix = argument.partition("=")
    installation = Installation(Path(prefix or argument))
    if prefix and runtime != installation.runtime:
        raise argparse.ArgumentTypeError(f"{prefix} has binaries for {installation.runtime}, not for {runtime}")
    return installation


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--output", type=Path, required=True, help="the folder for the packages")
    parser.add_argument("installations", type=_installation, nargs="+", metavar="[RUNTIME=]PREFIX",
                        help="a prefix of cmake --install, and the platform that it must have, such as win-x64")
    options = parser.parse_args()
    options.output.mkdir(parents=True, exist_ok=True)
    for installation in options.installations:
        print(write_wheel(options.output, installation, options.installations))
    if shutil.which("dotnet"):
        print(write_nuget_package(options.output, options.installations))
    else:
        print("Without the NuGet package, which needs the .NET SDK")


if __name__ == "__main__":
    try:
        main()
    except (OSError, subprocess.CalledProcessError) as error:
        raise SystemExit(f"pack.py: {error}") from None
