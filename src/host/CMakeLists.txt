# Resource DLLs run in a process of their own. This layer knows neither store nor model:
#   .         the class by which another program starts such a process and speaks with it
#   contract  what that process decides, without threads and with injected time
#   program   the process, clushost, which uses the library as any program does
if(WIN32)
  set(system windows)
else()
  set(system posix)
endif()
find_package(Threads REQUIRED)
clus_layer(host
  SOURCES channel_${system}.cpp find_program.cpp host.cpp process_${system}.cpp wire.cpp
          contract/resource_machine.cpp contract/log_format.cpp contract/monitor.cpp contract/rules.cpp
  USES clus_base Threads::Threads
  HIDES clus_config)
set_source_files_properties(find_program.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # clushost reads no configuration
include(GNUInstallDirs)
file(RELATIVE_PATH bin_from_lib /${CMAKE_INSTALL_LIBDIR} /${CMAKE_INSTALL_BINDIR})
target_compile_definitions(clus_host PRIVATE CLUS_BIN_FROM_LIB="${bin_from_lib}")

if(CLUSAPI_SAMPLES)
  add_executable(clushost
    program/callbacks.cpp program/dll.cpp program/main.cpp program/server.cpp program/system_${system}.cpp)
  target_link_libraries(clushost PRIVATE clus_host clusapi ${CMAKE_DL_LIBS})
  target_link_libraries(clushost PRIVATE clus_version)
  clus_windows_binary(clushost "Host process for cluster resource DLLs")
  if(WIN32)
    target_sources(clushost PRIVATE program/crash_report_windows.cpp)
  else()  # it finds the libraries beside it
    set_target_properties(clushost PROPERTIES BUILD_RPATH_USE_ORIGIN ON BUILD_RPATH $ORIGIN)
  endif()
endif()
