#pragma once
// Where the running code lies, for finding the files that are installed beside it.
#include <string>

namespace clus {

// Each returns a path in UTF-8 that ends with a separator, or an empty one if the system does not tell.
std::string program_folder();
std::string library_folder();  // of the shared library that contains this function, or else of the program

}  // namespace clus
