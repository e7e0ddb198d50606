#pragma once
// Locates the running program and library, to find the files that are installed beside them.
#include <string>

namespace clus {

// Returns the executable's folder, in UTF-8 and with a trailing separator, or an empty string if it is unknown.
std::string program_folder();
// Returns the folder of the shared library or executable that contains this code, in the format of program_folder().
std::string library_folder();

}  // namespace clus
