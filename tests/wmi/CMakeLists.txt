# The programs lie apart from the libraries, as a user's do.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/programs)
add_executable(wmi_client com_test.cpp mi_test.cpp)
target_link_libraries(wmi_client PRIVATE clus_options deps::gtest_main ole32 oleaut32 uuid)
target_compile_options(wmi_client PRIVATE ${test_options})
target_precompile_headers(wmi_client REUSE_FROM tests_pch)

add_library(system_mi SHARED system_mi.cpp)
set_target_properties(system_mi PROPERTIES PREFIX "")
target_link_options(system_mi PRIVATE -static)
add_executable(facts_client facts_client.cpp)
target_link_libraries(facts_client PRIVATE clus_options netapi32 ole32 oleaut32 uuid ws2_32)
target_link_options(facts_client PRIVATE -static)
add_custom_target(wmi_tests DEPENDS clusctl facts_client system_mi wmi_client)

foreach(name native clients facts mi_abi)
  add_test(NAME wmi.${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(wmi.${name} PROPERTIES ENVIRONMENT CLUSAPI_BUILD=${PROJECT_BINARY_DIR} LABELS long TIMEOUT 1800)
endforeach()
