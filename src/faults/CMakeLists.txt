clus_layer(faults
  SOURCES conditions.cpp fault.cpp phases.cpp words.cpp
  USES clus_base)

# The functions that exports.def marks with "writes", as string literals that each end with a blank.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/exports.def)
file(READ ${PROJECT_SOURCE_DIR}/exports.def exported)
string(REGEX REPLACE " +; @[0-9]+" "" exported "${exported}")
string(REGEX MATCHALL "[A-Za-z0-9]+ writes" writing "${exported}")
string(REGEX REPLACE "([A-Za-z0-9]+) writes;?" "\"\\1 \"\n" writing "${writing}")
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/layers/faults/writing_functions.inc CONTENT "${writing}" @ONLY)
