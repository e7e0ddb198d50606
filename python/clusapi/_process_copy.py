"""Finds the clusapi library that this process already uses, because a second copy would not accept its handles."""
import ctypes
import os
import sys
from typing import Optional

if sys.platform == "win32":
    def path(name: str) -> Optional[str]:
        """Returns the path of the loaded DLL `name`, or None if it is not loaded or is Windows' own clusapi.dll."""
        kernel = ctypes.WinDLL("kernel32")
        kernel.GetModuleHandleW.restype = kernel.GetProcAddress.restype = ctypes.c_void_p
        module = ctypes.c_void_p(kernel.GetModuleHandleW(name))
        file = ctypes.create_unicode_buffer(32768)
        is_ours = module and kernel.GetProcAddress(module, b"ClusapiGetErrorCause")
        return file.value if is_ours and kernel.GetModuleFileNameW(module, file, len(file)) else None
else:
    def path(name: str) -> Optional[str]:
        """Returns the path of the shared library `name` if it is loaded, or else None.

        Under `clusctl run` or a test fixture, which put the library in LD_LIBRARY_PATH, first tries to load it.
        """
        try:
            library = ctypes.CDLL(name, os.RTLD_LOCAL if "CLUSCTL_PROGRAM" in os.environ else os.RTLD_NOLOAD)
        except OSError:
            return None
        info = (ctypes.c_char_p * 4)()  # a Dl_info for dladdr(); its first member is the library's path
        ctypes.CDLL(None).dladdr(library.OpenCluster, info)
        file = os.fsdecode(info[0] or b"")
        return os.path.realpath(file) if os.path.exists(file) else name
