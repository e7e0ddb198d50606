# resutils.dll and libresutils.so. They know the cluster only by the public functions of clusapi.
set(shown ${PROJECT_BINARY_DIR}/layers/resutils)
clus_expose(${CMAKE_CURRENT_SOURCE_DIR} ${shown}/resutils)

if(WIN32)
  set(of_system exports/services_windows.cpp os/cipher_windows.cpp os/host_windows.cpp os/thread_windows.cpp)
else()
  set(of_system exports/memory_posix.cpp exports/services_posix.cpp os/cipher_posix.cpp os/host_posix.cpp
    os/thread_posix.cpp)
endif()
add_library(clus_resutils OBJECT
  block.cpp edge.cpp find.cpp network_name.cpp objects.cpp path.cpp registry.cpp table.cpp
  exports/blocks.cpp exports/dependencies.cpp exports/encryption.cpp exports/health.cpp exports/identities.cpp
  exports/lists.cpp exports/paxos.cpp exports/shared_volumes.cpp exports/table_reads.cpp exports/table_writes.cpp
  exports/texts.cpp exports/undocumented.cpp exports/values.cpp exports/walks.cpp exports/workers.cpp ${of_system})
set_target_properties(clus_resutils PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
target_include_directories(clus_resutils PRIVATE ${shown})
target_link_libraries(clus_resutils PUBLIC clus_options clus_public clus_property_list)

clus_exports(exports ${CMAKE_CURRENT_SOURCE_DIR}/exports.def ON_LINUX LocalAlloc LocalFree)
add_library(resutils SHARED)
add_library(clusapi::resutils ALIAS resutils)
target_link_libraries(resutils PUBLIC clusapi PRIVATE clus_resutils)
set_target_properties(resutils PROPERTIES LINKER_LANGUAGE CXX LINK_DEPENDS ${exports})
if(NOT PROJECT_IS_TOP_LEVEL AND NOT CLUSAPI_INSTALL)  # another project builds it only when it links it
  set_target_properties(resutils clus_resutils PROPERTIES EXCLUDE_FROM_ALL ON)
endif()

if(WIN32)
  clus_windows_binary(resutils "Drop-in replacement for the cluster resource utility library (not Microsoft's)")
  target_sources(resutils PRIVATE ${exports})
  target_link_libraries(resutils PRIVATE advapi32 bcrypt)
  set_target_properties(resutils PROPERTIES PREFIX "")
  if(MINGW)
    target_sources(resutils PRIVATE os/runtime_mingw.cpp)
    clus_add_msvc_import_library(resutils ${CMAKE_CURRENT_BINARY_DIR}/imports.def)
  endif()
  if(CMAKE_SIZEOF_VOID_P EQUAL 4)
    clus_export_undecorated(resutils clus_resutils)
  endif()
else()
  set_target_properties(resutils PROPERTIES VERSION ${PROJECT_VERSION} SOVERSION 1)
  target_link_libraries(resutils PRIVATE Threads::Threads ${CMAKE_DL_LIBS})
  # It is never unloaded, because the thread of a worker leaves its code a moment after the worker has ended.
  target_link_options(resutils PRIVATE -Wl,--version-script=${exports} -Wl,-Bsymbolic-functions -Wl,-z,nodelete
    -Wl,--as-needed)
  if(CLUSAPI_NO_UNDEFINED)
    target_link_options(resutils PRIVATE -Wl,--no-undefined)
  endif()
endif()
