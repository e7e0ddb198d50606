"""The command `clusctl` that pip installs. It starts the program inside the package."""
import os
import signal
import subprocess
import sys

from . import _installation


def main() -> int:
    program = _installation.wheel_folder() / ("clusctl.exe" if sys.platform == "win32" else "clusctl")
    command = [str(program), *sys.argv[1:]]
    try:
        if sys.platform == "win32":
            for number in (signal.SIGINT, signal.SIGBREAK):  # The console sends these to the program, too.
                signal.signal(number, signal.SIG_IGN)
            status = subprocess.call(command)
            return status - (1 << 32) if status >= 1 << 31 else status  # sys.exit takes a signed number
        else:
            for number in (signal.SIGPIPE, signal.SIGXFSZ):  # Python ignores these, and the program would inherit that.
                signal.signal(number, signal.SIG_DFL)
            os.execv(program, command)
    except OSError as error:
        print(f"clusctl: cannot start {program}: {error.strerror}. Reinstall the package.", file=sys.stderr)
        return 1
