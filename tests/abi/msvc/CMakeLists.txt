# Callers with Microsoft's ABI and SDK: the stage msvc-abi. The tests compile their own programs with clang-cl.
foreach(name callers exceptions exports resource_dlls tags windows_host)
  add_test(NAME msvc.${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(msvc.${name} PROPERTIES LABELS msvc ENVIRONMENT "CLUS_BUILD=${PROJECT_BINARY_DIR};CLUS_BITS=${bits}")
endforeach()
