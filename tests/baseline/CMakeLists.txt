# tests/packages checks the packaged binaries. This finds most faults sooner.
set(binaries clusapi resutils clusctl clushost)
list(TRANSFORM binaries REPLACE ".+" "$<TARGET_FILE:\\0>")
add_test(NAME baseline.symbols COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/symbols_test.py ${binaries})
set_tests_properties(baseline.symbols PROPERTIES LABELS no-sanitizer)
