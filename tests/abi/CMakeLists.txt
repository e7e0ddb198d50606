# The public ABI: the header compiles alone and has the SDK's layouts, the library has the SDK's names. The tables of
# tests/data are the authority. Most of this fails while it is built; none of it needs to run on the target but the last.
find_program(AWK NAMES mawk gawk awk REQUIRED)
math(EXPR bits "${CMAKE_SIZEOF_VOID_P} * 8")
set(data ${PROJECT_SOURCE_DIR}/tests/data)
set(strict -Wall -Wextra -Wpedantic -Wshadow -Werror)

# ---- every public header alone, in every language ---------------------------------------------------------------
file(GLOB headers RELATIVE ${PROJECT_SOURCE_DIR}/include CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/include/*.h ${PROJECT_SOURCE_DIR}/include/clusapi/*.h)
set(sources "")
foreach(header IN LISTS headers)
  string(MAKE_C_IDENTIFIER ${header} name)
  foreach(language c cpp)
    set(source ${CMAKE_CURRENT_BINARY_DIR}/header/${name}.${language})
    file(CONFIGURE OUTPUT ${source} CONTENT "#include <${header}>\n#include <${header}>\nextern int ${name};\n")
    list(APPEND ${language}_sources ${source})
  endforeach()
endforeach()
function(header_test standard language)
  set(name header_test_${language}${standard})
  add_library(${name} OBJECT ${ARGN})
  target_link_libraries(${name} PRIVATE clus_public)
  target_compile_options(${name} PRIVATE ${strict})
  set_target_properties(${name} PROPERTIES C_STANDARD ${standard} CXX_STANDARD ${standard} C_EXTENSIONS OFF)
endfunction()
header_test(99 c ${c_sources})
header_test(11 cpp ${cpp_sources})
foreach(standard 90 11 17)
  header_test(${standard} c ${CMAKE_CURRENT_BINARY_DIR}/header/clusapi_h.c)
endforeach()
foreach(standard 14 17 20)
  header_test(${standard} cpp ${CMAKE_CURRENT_BINARY_DIR}/header/clusapi_h.cpp)
endforeach()
header_test(17 sdk ${CMAKE_CURRENT_SOURCE_DIR}/sdk_types.c)

# Older standards that lack what a program asks for: the compiler says which one has it.
function(standard_test name compiler language standard message)
  add_test(NAME ${name} COMMAND ${compiler} -x ${language} -std=${standard} -fsyntax-only -I${PROJECT_SOURCE_DIR}/include
    ${CMAKE_CURRENT_SOURCE_DIR}/text_constant.c)
  set_tests_properties(${name} PROPERTIES PASS_REGULAR_EXPRESSION "error: .*${message}" LABELS native-only)
endfunction()
if(NOT WIN32)
  standard_test(text_constant_in_c99_asks_for_c11 ${CMAKE_C_COMPILER} c c99 "CLUSAPI_TEXT needs C11")
  standard_test(text_constant_in_c89_asks_for_c11 ${CMAKE_C_COMPILER} c c89 "CLUSAPI_TEXT needs C11")
  standard_test(header_in_cxx98_asks_for_cxx11 ${CMAKE_CXX_COMPILER} c++ c++98 "clusapi.h needs C\\+\\+11")
endif()

# ---- layouts and values, in each form of the structures ---------------------------------------------------------
set(checks ${CMAKE_CURRENT_BINARY_DIR}/layout_checks.inc)
add_custom_command(OUTPUT ${checks}
  COMMAND ${AWK} -v bits=${bits} -f ${CMAKE_CURRENT_SOURCE_DIR}/layout_checks.awk
          ${data}/abi-layout.tsv ${data}/abi-layout.tsv > ${checks}
  DEPENDS layout_checks.awk ${data}/abi-layout.tsv VERBATIM)
add_custom_target(layout_checks DEPENDS ${checks})
foreach(version default 0x0600 0x0702 0x0703 0x0A00)
  add_library(layout_test_${version} OBJECT layout_test.c layout_test.cpp)
  add_dependencies(layout_test_${version} layout_checks)
  target_include_directories(layout_test_${version} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
  target_link_libraries(layout_test_${version} PRIVATE clus_public)
  # Forms made of two structures are no standard layout in C++; their offsets are what is to be proven.
  target_compile_options(layout_test_${version} PRIVATE ${strict}
    $<$<COMPILE_LANGUAGE:CXX>:-Wno-invalid-offsetof>)
  if(NOT version STREQUAL "default")
    target_compile_definitions(layout_test_${version} PRIVATE CLUSAPI_VERSION=${version})
  endif()
endforeach()

# ---- functions ----------------------------------------------------------------------------------------------------
set(checks ${CMAKE_CURRENT_BINARY_DIR}/function_checks.inc)
add_custom_command(OUTPUT ${checks}
  COMMAND ${AWK} -f ${CMAKE_CURRENT_SOURCE_DIR}/function_checks.awk
          ${data}/exports.tsv ${data}/typedefs-macros.tsv > ${checks}
  DEPENDS function_checks.awk ${data}/exports.tsv ${data}/typedefs-macros.tsv VERBATIM)
add_custom_target(function_checks DEPENDS ${checks})
foreach(language c cpp)
  add_executable(function_test_${language} function_test.${language})
  add_dependencies(function_test_${language} function_checks)
  target_include_directories(function_test_${language} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
  target_link_libraries(function_test_${language} PRIVATE clusapi)
  target_compile_options(function_test_${language} PRIVATE ${strict})
  add_test(NAME function_test_${language} COMMAND function_test_${language})
endforeach()

# ---- the built library --------------------------------------------------------------------------------------------
if(NOT WIN32)
  set(system linux)
else()
  set(system win${bits})
endif()
function(exports_test test library table least on_linux objects)
  if(WIN32)
    set(import_library -D IMPORT_LIBRARY=$<TARGET_LINKER_FILE:${library}>)
  endif()
  add_test(NAME ${test} COMMAND ${CMAKE_COMMAND}
    -D LIBRARY=$<TARGET_FILE:${library}> -D SYSTEM=${system} -D TABLE=${data}/${table}
    -D NAME=${library} -D LEAST=${least} -D "ON_LINUX=${on_linux}"
    -D NM=${CMAKE_NM} -D OBJDUMP=${CMAKE_OBJDUMP} ${import_library} -D "OBJECTS=$<TARGET_OBJECTS:${objects}>"
    -P ${CMAKE_CURRENT_SOURCE_DIR}/exports_test.cmake)
  set_tests_properties(${test} PROPERTIES LABELS abi)  # reads the built files, runs none of them
endfunction()
exports_test(exports_test clusapi exports.tsv 280 "GetLastError;SetLastError" clus_api)
exports_test(resutils_exports_test resutils resutils-exports.tsv 119 "LocalAlloc;LocalFree" clus_resutils)

# ---- resapi.h: layouts, prototypes and the macros for tables --------------------------------------------------------
# The checks are written while configuring, because the linter reads them in a tree that is never built.
function(resapi_checks name script table)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script} ${table})
  execute_process(COMMAND ${AWK} -v bits=${bits} -f ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${table} ${ARGN}
    OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
  file(CONFIGURE OUTPUT ${name}.inc CONTENT "${text}" @ONLY)
endfunction()
resapi_checks(resapi_layouts layout_checks.awk ${data}/resutils-layout.tsv ${data}/resutils-layout.tsv)
resapi_checks(resapi_functions function_checks.awk ${data}/resutils-exports.tsv)
foreach(language c cpp)
  set(name function_test_resapi_${language})
  add_executable(${name} resapi_test.${language})
  target_include_directories(${name} PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
  target_link_libraries(${name} PRIVATE resutils)
  target_compile_options(${name} PRIVATE ${strict})
  add_test(NAME ${name} COMMAND ${name})
endforeach()

# ---- tags ------------------------------------------------------------------------------------------------------------
resapi_checks(tag_checks tag_checks.awk ${data}/abi-tags.tsv)
add_library(tag_test OBJECT tag_test.c tag_test.cpp)
target_include_directories(tag_test PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(tag_test PRIVATE clus_public)
target_compile_options(tag_test PRIVATE ${strict})

add_executable(not_implemented_test not_implemented_test.c)
target_link_libraries(not_implemented_test PRIVATE clusapi)
target_compile_options(not_implemented_test PRIVATE ${strict})
add_test(NAME not_implemented_test COMMAND not_implemented_test)

if(Python3_FOUND)
  add_test(NAME every_function_is_tested_and_on_its_page
    COMMAND Python3::Interpreter ${PROJECT_SOURCE_DIR}/scripts/make-api-pages --check)
  set_tests_properties(every_function_is_tested_and_on_its_page PROPERTIES LABELS native-only)
endif()

# ---- Microsoft's ABI ------------------------------------------------------------------------------------------------
if(MINGW AND CMAKE_CROSSCOMPILING)
  add_subdirectory(msvc)

  # One of its programs also runs without clang-cl, in the stages wine and x86.
  add_executable(throwing_callbacks msvc/programs/throwing_callbacks.cpp)
  target_link_libraries(throwing_callbacks PRIVATE resutils clus_options)
  add_dependencies(throwing_callbacks clushost)
  add_test(NAME c_caller_throws.clean COMMAND ${CMAKE_COMMAND} -E rm -rf throws_state)
  add_test(NAME c_caller_throws COMMAND throwing_callbacks)
  set_tests_properties(c_caller_throws.clean PROPERTIES FIXTURES_SETUP throws_state)
  set_tests_properties(c_caller_throws PROPERTIES FIXTURES_REQUIRED throws_state ENVIRONMENT CLUSAPI_STATE_DIR=throws_state)
endif()
