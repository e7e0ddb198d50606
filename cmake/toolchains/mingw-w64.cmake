# Common to both widths; <processor>-w64-mingw32.cmake sets the processor and includes this file.
set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_SYSTEM_VERSION 10.0)

# The POSIX thread model: the other one of Debian has no std::mutex and std::thread.
set(triplet ${CMAKE_SYSTEM_PROCESSOR}-w64-mingw32)
set(CMAKE_C_COMPILER ${triplet}-gcc-posix)
set(CMAKE_CXX_COMPILER ${triplet}-g++-posix)
set(CMAKE_AR ${triplet}-gcc-ar-posix CACHE FILEPATH "")
set(CMAKE_RANLIB ${triplet}-gcc-ranlib-posix CACHE FILEPATH "")
set(CMAKE_RC_COMPILER ${triplet}-windres)

# scripts/cross-dependencies builds the optional libraries that Debian lacks for this platform.
set(CLUSAPI_CROSS_TRIPLET ${triplet})

# For other projects that are built with this file, such as GoogleTest. cmake/layer.cmake has the reason.
set(CMAKE_CXX_FLAGS_INIT "-fno-ipa-ra")

# Test programs are self-contained, too, as clus_windows_binary() makes those that are shipped.
foreach(kind EXE SHARED MODULE)
  set(CMAKE_${kind}_LINKER_FLAGS_INIT "-static")
endforeach()

set(CMAKE_FIND_ROOT_PATH /usr/${triplet})
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
