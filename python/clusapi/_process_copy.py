"""Finds the copy of the library that the rest of this process uses. Handles are valid in only one copy."""
import ctypes
import os
import sys
from typing import Optional

if sys.platform == "win32":
    def path(name: str) -> Optional[str]:
        """Returns the file of the loaded copy, unless that is the DLL of Windows."""
        kernel = ctypes.WinDLL("kernel32")
        kernel.GetModuleHandleW.restype = kernel.GetProcAddress.restype = ctypes.c_void_p
        module = ctypes.c_void_p(kernel.GetModuleHandleW(name))
        file = ctypes.create_unicode_buffer(32768)
        is_ours = module and kernel.GetProcAddress(module, b"ClusapiGetErrorCause")
        return file.value if is_ours and kernel.GetModuleFileNameW(module, file, len(file)) else None
else:
    def path(name: str) -> Optional[str]:
        """Returns the file of the loaded copy, or else of the one that `clusctl run` or a fixture offers."""
        try:
            library = ctypes.CDLL(name, os.RTLD_LOCAL if "CLUSCTL_PROGRAM" in os.environ else os.RTLD_NOLOAD)
        except OSError:
            return None
        info = (ctypes.c_char_p * 4)()  # a Dl_info, which begins with the file
        ctypes.CDLL(None).dladdr(library.OpenCluster, info)
        file = os.fsdecode(info[0] or b"")
        return os.path.realpath(file) if os.path.exists(file) else name
