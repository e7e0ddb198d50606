# What a user gets: headers, library, import library, programs, the samples' source, the list of exports, and the files with
# which CMake (find_package(clusapi), then clusapi::clusapi) and pkg-config (clusapi) find them. Everything may be moved as a
# whole. What is the same for every processor is the component `common`, of which a package for several has one copy.
if(POLICY CMP0177)  # destinations such as ./samples are normalized
  cmake_policy(SET CMP0177 NEW)
endif()
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME system)

if(WIN32)  # folders as people there expect them
  set(common_folder .)
  set(documents_folder .)
  set(newlines WIN32)
else()
  set(common_folder ${CMAKE_INSTALL_DATADIR}/clusapi)
  set(documents_folder ${CMAKE_INSTALL_DOCDIR})
  set(newlines UNIX)
endif()

# ---- the library ------------------------------------------------------------------------------------------------------
install(TARGETS clusapi EXPORT clusapi
  RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR}
  LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR}
  ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}
  INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
foreach(target clusapi resutils)
  get_target_property(msvc_import_library ${target} CLUS_MSVC_IMPORT_LIBRARY)
  if(msvc_import_library)
    install(FILES ${msvc_import_library} DESTINATION ${CMAKE_INSTALL_LIBDIR})
  endif()
endforeach()
install(DIRECTORY ${PROJECT_SOURCE_DIR}/include/ DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} FILES_MATCHING PATTERN "*.h*")
install(FILES ${PROJECT_SOURCE_DIR}/exports.def DESTINATION ${common_folder} COMPONENT common)
# Older versions of Notepad need the line ends of Windows.
set(sample_configuration ${PROJECT_BINARY_DIR}/clusapi.sample.json)
configure_file(${PROJECT_SOURCE_DIR}/samples/clusapi.sample.json ${sample_configuration} NEWLINE_STYLE ${newlines})
install(FILES ${sample_configuration} DESTINATION ${common_folder} COMPONENT common)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE ${clus_notices} DESTINATION ${documents_folder} COMPONENT common)
include(${CMAKE_CURRENT_LIST_DIR}/install_manual.cmake)

# Relative to where the .pc file lies, so that a moved installation still works.
set(pkgconfig ${CMAKE_INSTALL_LIBDIR}/pkgconfig)
file(RELATIVE_PATH clusapi_prefix /${pkgconfig} /)
string(REGEX REPLACE "/$" "" clusapi_prefix "${clusapi_prefix}")
configure_file(${CMAKE_CURRENT_LIST_DIR}/clusapi.pc.in ${CMAKE_CURRENT_BINARY_DIR}/clusapi.pc @ONLY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/clusapi.pc DESTINATION ${pkgconfig})

# ---- the programs and the samples -------------------------------------------------------------------------------------
set(programs "")
if(CLUSAPI_SAMPLES)
  get_property(targets DIRECTORY ${PROJECT_SOURCE_DIR}/tools/programs PROPERTY BUILDSYSTEM_TARGETS)
  set(programs console_caller)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    if(type STREQUAL "EXECUTABLE")
      list(APPEND programs ${target})
    endif()
  endforeach()
  install(TARGETS ${programs} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})

  # The samples come as source, with a project that builds them against the installed library.
  configure_file(${CMAKE_CURRENT_LIST_DIR}/samples_project.cmake.in ${CMAKE_CURRENT_BINARY_DIR}/samples_project.cmake @ONLY)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/samples_project.cmake RENAME CMakeLists.txt DESTINATION ${common_folder}/samples
    COMPONENT common)
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/samples/ DESTINATION ${common_folder}/samples COMPONENT common
    FILES_MATCHING PATTERN "*.c" PATTERN clusters EXCLUDE)
endif()

# ---- clusctl ----------------------------------------------------------------------------------------------------------
if(TARGET clusctl)
  list(APPEND programs clusctl)
  install(TARGETS clusctl EXPORT clusapi RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})  # tests of others run clusapi::clusctl
  if(WIN32)  # for `clusctl run`
    install(TARGETS clusapi_preload cluspreload DESTINATION ${CMAKE_INSTALL_BINDIR})
  else()
    install(TARGETS clusapi_preload DESTINATION ${CMAKE_INSTALL_LIBDIR})
  endif()
  if(WIN32)  # WMI. On Linux only the PowerShell module uses it, and has its own copy
    install(TARGETS clusapi_cim clusapi_mi DESTINATION ${CMAKE_INSTALL_BINDIR})
  endif()
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/examples DESTINATION ${common_folder} COMPONENT common
    PATTERN __pycache__ EXCLUDE PATTERN .pytest_cache EXCLUDE PATTERN bin EXCLUDE PATTERN obj EXCLUDE)

  set(tools ${PROJECT_SOURCE_DIR}/tools/clusctl)
  if(NOT WIN32)
    install(FILES ${tools}/clusctl.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT common OPTIONAL)
    install(FILES ${tools}/completion/clusctl.bash RENAME clusctl DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions
      COMPONENT common OPTIONAL)
    install(FILES ${tools}/completion/_clusctl DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/site-functions COMPONENT common OPTIONAL)
  endif()
  install(FILES ${tools}/completion/clusctl.ps1 DESTINATION ${common_folder}/completion COMPONENT common OPTIONAL)
  install(FILES ${tools}/file/cluster.schema.json DESTINATION ${common_folder} COMPONENT common)
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/samples/clusters DESTINATION ${common_folder} COMPONENT common)
endif()

if(programs AND NOT WIN32)  # they find the library beside them, and where both are installed
  file(RELATIVE_PATH library_folder /${CMAKE_INSTALL_BINDIR} /${CMAKE_INSTALL_LIBDIR})
  set_target_properties(${programs} PROPERTIES INSTALL_RPATH $ORIGIN:$ORIGIN/${library_folder})
endif()

# ---- several machines ----------------------------------------------------------------------------------------------------
# On Linux these binaries are the component `site`, so that a build without them can install the rest.
if(TARGET clusapi_net)  # beside the library, which loads it. Nobody links it
  install(TARGETS clusapi_net RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR}
    COMPONENT site ARCHIVE EXCLUDE_FROM_ALL COMPONENT unused)
endif()
if(TARGET clusnode)
  install(TARGETS clusnode RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT site)
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/clusnode/node/systemd/ DESTINATION lib/systemd/system)
  install(FILES ${PROJECT_SOURCE_DIR}/clusnode/node/metrics/alerts.yml DESTINATION ${CMAKE_INSTALL_DATADIR}/clusapi/prometheus)
  install(FILES ${PROJECT_SOURCE_DIR}/clusnode/node/cli/clusnode.bash RENAME clusnode
    DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
endif()

# ---- other languages -----------------------------------------------------------------------------------------------------
install(DIRECTORY ${PROJECT_SOURCE_DIR}/python/clusapi DESTINATION ${common_folder}/python COMPONENT common
  PATTERN __pycache__ EXCLUDE)
if(WIN32)
  set(modules_folder powershell)
else()
  set(modules_folder ${CMAKE_INSTALL_LIBDIR}/clusapi/powershell)
endif()
install(DIRECTORY ${PROJECT_BINARY_DIR}/powershell/FailoverClusters DESTINATION ${modules_folder} COMPONENT common OPTIONAL
  USE_SOURCE_PERMISSIONS)  # scripts/package has it built, which takes the .NET SDK
if(NOT WIN32)  # lets PowerShell find the CIM and service cmdlets without an import; Windows has cmdlets of these names
  install(DIRECTORY ${PROJECT_BINARY_DIR}/powershell/FailoverClusters.Cim ${PROJECT_BINARY_DIR}/powershell/FailoverClusters.Computer
    DESTINATION ${modules_folder} COMPONENT common OPTIONAL)
endif()

if(WIN32 AND TARGET clusctl)  # without the workflow's job, so that nothing in the package changes a Windows cluster
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/tools/compare DESTINATION ${common_folder} COMPONENT common PATTERN new-cluster EXCLUDE)
endif()

add_custom_target(installed DEPENDS clusapi)   # everything that an installation takes
foreach(target ${programs} clusapi_net clusnode)
  if(TARGET ${target})
    add_dependencies(installed ${target})
  endif()
endforeach()

include(${CMAKE_CURRENT_LIST_DIR}/install_resource_dlls.cmake)

get_property(pdb_files GLOBAL PROPERTY CLUS_PDB_FILES)
install(FILES ${pdb_files} DESTINATION ${CMAKE_INSTALL_BINDIR})

# After the binaries: an installation that stops at one that was not built leaves no package for find_package().
set(package ${CMAKE_INSTALL_LIBDIR}/cmake/clusapi)
install(EXPORT clusapi NAMESPACE clusapi:: FILE clusapiTargets.cmake DESTINATION ${package})
configure_package_config_file(${CMAKE_CURRENT_LIST_DIR}/clusapiConfig.cmake.in
  ${CMAKE_CURRENT_BINARY_DIR}/clusapiConfig.cmake INSTALL_DESTINATION ${package} NO_SET_AND_CHECK_MACRO)
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/clusapiConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/clusapiConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/clusapiConfigVersion.cmake
  DESTINATION ${package})

if(PROJECT_IS_TOP_LEVEL)
  include(${CMAKE_CURRENT_LIST_DIR}/readme.cmake)
  if(TARGET clusctl)
    include(${CMAKE_CURRENT_LIST_DIR}/install_demo.cmake)
  endif()
  include(${CMAKE_CURRENT_LIST_DIR}/install_wheel.cmake)
  include(${CMAKE_CURRENT_LIST_DIR}/package.cmake)
endif()
