# The manual against the sources. These tests read files and need no build.
foreach(name codes coverage pages rows words)
  if(Python3_Interpreter_FOUND)
    add_test(NAME docs.${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  else()
    add_test(NAME docs.${name} COMMAND ${CMAKE_COMMAND} -E echo "skipped: there is no Python 3.9 or newer")
    set_tests_properties(docs.${name} PROPERTIES SKIP_REGULAR_EXPRESSION "^skipped")
  endif()
  set_tests_properties(docs.${name} PROPERTIES LABELS native-only)
endforeach()
if(Python3_Interpreter_FOUND)
  add_test(NAME bench.sweep_has_every_export COMMAND Python3::Interpreter -B ${PROJECT_SOURCE_DIR}/tests/bench/sweep_test.py)
  set_tests_properties(bench.sweep_has_every_export PROPERTIES LABELS native-only)
endif()
if(Python3_Interpreter_FOUND AND CLUSAPI_INSTALL)
  add_test(NAME docs.installed
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/installed_test.py ${CMAKE_COMMAND} ${PROJECT_BINARY_DIR})
  set_tests_properties(docs.installed PROPERTIES LABELS "native-only;no-sanitizer")
endif()

# The guide's commands are for x64, and cannot use a library with sanitizers.
if(Python3_Interpreter_FOUND AND CMAKE_SIZEOF_VOID_P EQUAL 8 AND (CMAKE_CROSSCOMPILING OR NOT WIN32))
  add_test(NAME docs.c_programs COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/c_programs_test.py
    $<TARGET_FILE:clusapi> $<TARGET_LINKER_FILE:clusapi> ${CMAKE_CROSSCOMPILING_EMULATOR})
  set_tests_properties(docs.c_programs PROPERTIES LABELS no-sanitizer)
  if(clus_with_clusctl AND CLUSAPI_INSTALL AND PROJECT_IS_TOP_LEVEL)
    add_test(NAME docs.first_steps COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/first_steps_test.py
      $<IF:$<BOOL:${WIN32}>,wine,linux> ${CMAKE_COMMAND} ${PROJECT_BINARY_DIR})
    add_test(NAME docs.demo_folder COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/demo_folder_test.py
      $<IF:$<BOOL:${WIN32}>,wine,linux> ${CMAKE_COMMAND} ${PROJECT_BINARY_DIR})
    set_tests_properties(docs.first_steps docs.demo_folder PROPERTIES LABELS no-sanitizer)
  endif()
endif()

# The commands of the manual, with the built programs and with the packages.
if(Python3_Interpreter_FOUND AND clus_with_clusctl AND NOT WIN32)
  add_test(NAME docs.commands
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/commands_test.py $<TARGET_FILE_DIR:clusctl>)
  set_tests_properties(docs.commands PROPERTIES LABELS "native-only;no-sanitizer")
  clus_test_in_memory(docs.commands)
  add_test(NAME docs.installer
    COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/installer_test.py $<TARGET_FILE_DIR:clusctl>)
  set_tests_properties(docs.installer PROPERTIES LABELS "long;native-only;no-sanitizer")
  if(CLUSAPI_INSTALL)
    add_test(NAME docs.package_commands COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/package_commands_test.py)
    set_tests_properties(docs.package_commands PROPERTIES LABELS packages TIMEOUT 1800)
  endif()
endif()
