# Writes the license notices of everything that is compiled into the binaries to the file ${clus_notices}. The texts
# are those of the dependencies that this build has found.
set(clus_notices ${PROJECT_BINARY_DIR}/THIRD-PARTY-NOTICES.txt)

# Sets the variable to the license file that belongs to an include folder, or to nothing. It knows source trees, and the
# layouts of vcpkg, Conan and the Linux distributions. The other arguments are patterns of the package's name.
# The file of a source tree must match `mark`, because the headers may be copied into a project with another license.
function(clus_find_license result headers mark)
  cmake_path(GET headers PARENT_PATH prefix)
  set(folders "")
  foreach(tree IN ITEMS "${headers}" "${prefix}")
    if(EXISTS "${tree}/CMakeLists.txt" OR EXISTS "${tree}/Jamroot" OR EXISTS "${tree}/Configure")
      list(APPEND folders "${tree}")
    endif()
  endforeach()
  set(trees ${folders})
  foreach(package IN LISTS ARGN)
    list(APPEND folders "${prefix}/share/${package}" "${prefix}/share/licenses/${package}" "${prefix}/share/doc/${package}")
  endforeach()
  set(${result} "" PARENT_SCOPE)
  foreach(folder IN LISTS folders ITEMS "${prefix}/licenses")
    file(GLOB files LIST_DIRECTORIES false "${folder}/LICENSE*" "${folder}/COPYING" "${folder}/copyright")
    foreach(file IN LISTS files)
      file(STRINGS "${file}" marked LIMIT_COUNT 1 REGEX "${mark}")
      if(marked OR NOT folder IN_LIST trees)
        set(${result} "${file}" PARENT_SCOPE)
        return()
      endif()
    endforeach()
  endforeach()
endfunction()

# Sets the variable to the comments with which a header begins.
function(clus_leading_comments result header)
  file(READ "${header}" text LIMIT 8000)
  string(FIND "${text}" "\n#" end)
  string(SUBSTRING "${text}" 0 ${end} text)
  set(${result} "${text}" PARENT_SCOPE)
endfunction()

# Debian's copyright files cover a whole source package, with a paragraph for each set of files:
# https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/. This keeps, in the variable, the paragraphs for
# `*` and for the paths that begin with the regex `compiled`, and the license texts to which those paragraphs refer.
function(clus_keep_compiled_files variable compiled)
  set(kept "")
  set(licenses "")
  foreach(field Files License)
    set(rest "${${variable}}\n\n")
    while(rest MATCHES "\n[ \t]*\n(${field}:[^\n]*(\n[^\n]+)*)(.*)")
      set(paragraph "${CMAKE_MATCH_1}")
      set(rest "${CMAKE_MATCH_3}")
      string(REGEX MATCH "^Files:[^\n]*(\n[ \t][^\n]*)*\n" files "${paragraph}")
      string(REPLACE "${files}" "" paragraph "${paragraph}")
      string(REGEX MATCH "License:([^\n]*)" license "${paragraph}")
      string(TOLOWER "${CMAKE_MATCH_1} " license)
      string(REPLACE "," " " license "${license}")
      string(FIND "${licenses}" "${license}" reference)
      if(files MATCHES "[ \t](\\*[ \n]|${compiled})" OR (NOT files AND reference GREATER -1))
        string(APPEND kept "${paragraph}\n\n")
        string(APPEND licenses "${license}")
      endif()
    endwhile()
  endforeach()
  set(${variable} "${kept}" PARENT_SCOPE)
endfunction()

# clus_notice(<name> <title> <include folder> <header> [MARK <regex> PACKAGES <pattern>...] [HEADER_SUFFICES | MIT]
#             [EXCERPT <start> | COMPILED <regex>])
# Takes the file that CLUSAPI_LICENSE_<name> names, or that of the package, or else the header's comments.
#   HEADER_SUFFICES  those comments are a complete notice
#   MIT              they are complete with the terms of the MIT license
#   EXCERPT          of a file that has this text, only the paragraph that starts with it is the license
#   COMPILED         the paths in the source package whose code is in the binaries; by default, the usual folders
function(clus_notice name title headers header)
  cmake_parse_arguments(NOTICE "HEADER_SUFFICES;MIT" "COMPILED;EXCERPT;MARK" PACKAGES ${ARGN})
  if(NOT NOTICE_COMPILED)
    set(NOTICE_COMPILED "include/|src/")
  endif()
  set(file "${CLUSAPI_LICENSE_${name}}")
  if(file)
    cmake_path(ABSOLUTE_PATH file BASE_DIRECTORY ${CMAKE_SOURCE_DIR})
    if(NOT EXISTS "${file}" OR IS_DIRECTORY "${file}")
      message(FATAL_ERROR "CLUSAPI_LICENSE_${name} names ${file}, which is not a file.")
    endif()
  elseif(headers AND NOTICE_PACKAGES)
    clus_find_license(file "${headers}" "${NOTICE_MARK}" ${NOTICE_PACKAGES})
  endif()

  set(text "")
  if(file)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
    file(READ "${file}" text)
    string(FIND "${text}" "${NOTICE_EXCERPT}" start)
    if(NOTICE_EXCERPT AND start GREATER 0)
      string(SUBSTRING "${text}" ${start} 4000 text)
      string(FIND "${text}" "\n\n" end)
      string(SUBSTRING "${text}" 0 ${end} text)
    elseif(text MATCHES "^Format:[^\n]*copyright-format")
      clus_keep_compiled_files(text "${NOTICE_COMPILED}")
    endif()
    set(apache /usr/share/common-licenses/Apache-2.0)
    if(text MATCHES "${apache}" AND EXISTS ${apache})  # Debian only refers to it
      file(READ ${apache} terms)
      string(APPEND text "\n${terms}")
    endif()
  elseif(EXISTS "${headers}/${header}")
    clus_leading_comments(text "${headers}/${header}")
    if(NOTICE_MIT)
      file(READ ${PROJECT_SOURCE_DIR}/LICENSE terms)
      string(REGEX MATCH "Permission is hereby granted.*" terms "${terms}")
      string(APPEND text "\n${terms}")
    endif()
  endif()
  if(NOT file AND (text STREQUAL "" OR NOT (NOTICE_HEADER_SUFFICES OR NOTICE_MIT)))
    message(WARNING "${clus_notices} lacks the license of ${title}, which was not found. Before you distribute the "
      "binaries, name its file in CLUSAPI_LICENSE_${name}.")
  endif()
  string(REPEAT = 79 rule)
  file(APPEND ${clus_notices} "\n${rule}\n${title}\n${rule}\n\n${text}\n")
endfunction()

file(WRITE ${clus_notices} "The binaries of clusapi ${PROJECT_VERSION} contain code of the following projects.\n")

block()
  clus_notice(BOOST Boost "${clus_asio_headers}" boost/asio.hpp MARK "Boost Software License"
    PACKAGES boost boost-asio boost-devel libboost[0-9]*-dev
    HEADER_SUFFICES EXCERPT " Boost Software License - Version 1.0")  # Debian's file has two megabytes
  clus_notice(SPDLOG spdlog "${clus_spdlog_headers}" spdlog/spdlog.h MARK Melman PACKAGES spdlog libspdlog-dev MIT)
  if(clus_fmt_is_bundled)
    clus_notice(FMT fmt "${clus_spdlog_headers}" spdlog/fmt/bundled/format.h HEADER_SUFFICES)
  else()
    clus_notice(FMT fmt "${clus_fmt_headers}" fmt/format.h HEADER_SUFFICES)
  endif()
  clus_notice(JSON nlohmann/json "${clus_json_headers}" nlohmann/json.hpp MARK Lohmann
    PACKAGES nlohmann-json* json-devel MIT)

  clus_folder_of_header(headers deps_zlib zlib.h)
  clus_notice(ZLIB zlib "${headers}" zlib.h HEADER_SUFFICES)
  clus_folder_of_header(headers deps_sqlite sqlite3.h)
  clus_notice(SQLITE SQLite "${headers}" sqlite3.h HEADER_SUFFICES)

  if(clus_with_clusctl)
    clus_notice(CLI11 CLI11 "${clus_cli_headers}" CLI/CLI.hpp MARK Cincinnati PACKAGES cli11* CLI11 libcli11-dev)
  endif()
  if(CLUSAPI_TLS)
    clus_folder_of_header(headers deps_openssl openssl/ssl.h)
    clus_notice(OPENSSL OpenSSL "${headers}" openssl/ssl.h MARK Apache PACKAGES openssl openssl-libs libssl-dev
      COMPILED "crypto/|include/|providers/|ssl/")
  endif()
  if(clus_with_clusnode)
    clus_notice(NGHTTP2 nghttp2 "${CLUSAPI_NGHTTP2_HEADERS}" nghttp2/nghttp2.h HEADER_SUFFICES)
    clus_notice(PROTOZERO protozero "${CLUSAPI_PROTOZERO_HEADERS}" protozero/version.hpp MARK Mapbox
      PACKAGES protozero* libprotozero-dev)
  endif()

  if(MINGW)  # its runtime is linked statically
    clus_folder_with_file(headers _mingw.h ${CMAKE_C_IMPLICIT_INCLUDE_DIRECTORIES})
    clus_notice(WINPTHREADS "winpthreads of MinGW-w64" "${headers}" pthread.h HEADER_SUFFICES)
    file(REAL_PATH "${headers}/_mingw.h" header)  # Debian links to headers that are common to all processors
    string(REGEX REPLACE "/(share/mingw-w64|[^/]*-w64-mingw32)?/?include/_mingw.h$" "/include" headers "${header}")
    clus_notice(MINGW "The runtime of MinGW-w64" "${headers}" _mingw.h MARK Zope
      PACKAGES crt mingw*-crt mingw-w64-common
      COMPILED "mingw-w64-crt/(crt/|gdtoa/|stdio/mingw_)")  # start-up, conversion of numbers, printf
    clus_folder_with_file(headers version ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES})
    clus_notice(CXX_RUNTIME "The C++ runtime" "${headers}" version HEADER_SUFFICES)
  endif()
endblock()
