# A resource DLL, after find_package(clusapi).
add_library(sample_resource MODULE sample_resource.c)
target_link_libraries(sample_resource PRIVATE clusapi::resutils clusapi::clusapi)
set_target_properties(sample_resource PROPERTIES PREFIX "")

# On x86 the export would be called Startup@24. clushost finds that, but the host of Windows does not.
if(MINGW AND CMAKE_SIZEOF_VOID_P EQUAL 4)
  target_link_options(sample_resource PRIVATE -Wl,--kill-at)
elseif(MSVC AND CMAKE_SIZEOF_VOID_P EQUAL 4)
  target_link_options(sample_resource PRIVATE /EXPORT:Startup=_Startup@24)
endif()
