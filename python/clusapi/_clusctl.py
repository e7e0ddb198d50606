"""The entry point of the `clusctl` command that pip installs. It runs the native executable bundled in the wheel."""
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
            # Leave Ctrl+C and Ctrl+Break to the child process, which gets them from the console, too.
            for number in (signal.SIGINT, signal.SIGBREAK):
                signal.signal(number, signal.SIG_IGN)
            status = subprocess.call(command)
            return status - (1 << 32) if status >= 1 << 31 else status  # sys.exit needs a signed 32-bit value
        else:
            # Python ignores these signals. Restore their defaults, or clusctl would still ignore them after the exec.
            for number in (signal.SIGPIPE, signal.SIGXFSZ):
                signal.signal(number, signal.SIG_DFL)
            os.execv(program, command)
    except OSError as error:
        print(f"clusctl: cannot start {program}: {error.strerror}. Reinstall the package.", file=sys.stderr)
        return 1
