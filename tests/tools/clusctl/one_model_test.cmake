# clusctl has no model, engine, store or SQLite of its own. The library, which has them, shows that the patterns match.
#   cmake -D NM=<nm> -D PROGRAM=<clusctl> -D LIBRARY=<clusapi> -P one_model_test.cmake
cmake_minimum_required(VERSION 3.25)

execute_process(COMMAND ${NM} -C ${PROGRAM} OUTPUT_VARIABLE of_program COMMAND_ERROR_IS_FATAL ANY)
execute_process(COMMAND ${NM} -C ${LIBRARY} OUTPUT_VARIABLE of_library COMMAND_ERROR_IS_FATAL ANY)
if(NOT of_program MATCHES "clusctl::")
  message(FATAL_ERROR "${PROGRAM} has no symbols to look at")
endif()
foreach(symbol sqlite3_ clus::store:: clus::engine:: clus::model::Transaction clus::failover:: clus::supervisor::)
  if(NOT of_library MATCHES "${symbol}")
    message(SEND_ERROR "the library has no ${symbol}, so this test has to look for something else")
  endif()
  if(of_program MATCHES "${symbol}[^\n]*")
    message(SEND_ERROR "clusctl has ${CMAKE_MATCH_0}")
  endif()
endforeach()
