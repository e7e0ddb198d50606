# What the author of a resource DLL gets: resutils, the host and the sample. A part of install.cmake.
install(TARGETS resutils EXPORT clusapi
  RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR}
  LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR}
  ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}
  INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
configure_file(${CMAKE_CURRENT_LIST_DIR}/resutils.pc.in ${CMAKE_CURRENT_BINARY_DIR}/resutils.pc @ONLY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/resutils.pc DESTINATION ${pkgconfig})
add_dependencies(installed resutils)
if(NOT WIN32)  # a program that calls only resutils has no path to clusapi
  set_target_properties(resutils PROPERTIES INSTALL_RPATH $ORIGIN)
endif()

if(CLUSAPI_SAMPLES)
  if(WIN32)
    set(sample_folder ${CMAKE_INSTALL_BINDIR})
  else()
    set(sample_folder ${CMAKE_INSTALL_LIBDIR}/clusapi)
    set_target_properties(clushost PROPERTIES INSTALL_RPATH $ORIGIN:$ORIGIN/${library_folder})
    set_target_properties(sample_resource PROPERTIES INSTALL_RPATH $ORIGIN/..)
  endif()
  install(TARGETS clushost RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
  install(TARGETS sample_resource LIBRARY DESTINATION ${sample_folder})
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/samples/resource_dll DESTINATION ${common_folder}/samples COMPONENT common
    USE_SOURCE_PERMISSIONS)
  add_dependencies(installed clushost sample_resource)
endif()
