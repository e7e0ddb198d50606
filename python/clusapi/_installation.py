"""Where the library and clusctl are in the installation that this package belongs to."""
import pathlib
import struct
import sys
import sysconfig
from typing import List


def folders() -> List[pathlib.Path]:
    """Returns the folders of its libraries and programs; none for a package that was copied elsewhere."""
    above = pathlib.Path(__file__).resolve().parent.parent
    if sys.platform == "win32":
        processor = "x64" if struct.calcsize("P") == 8 else "x86"
        return [above.parent / processor / "bin", above.parent / "bin"] if above.name == "python" else []
    if above.parts[-3:] != ("share", "clusapi", "python"):
        return []
    prefix = above.parents[2]
    of_processor = sysconfig.get_config_var("MULTIARCH") or ""
    return [prefix / "lib" / of_processor, prefix / "lib64", prefix / "lib", prefix / "bin"]
