#pragma once
// Texts of the program are UTF-8, those of the cluster API UTF-16.
#include <string>
#include <vector>

#include "text.h"

namespace clusctl {

using Wide = std::basic_string<WCHAR>;

Wide wide(const std::string& text);
std::string narrow(const WCHAR* text);  // null becomes an empty text

// Fit to be printed: without control characters.
std::string one_line(std::string text);

std::string joined(const std::vector<std::string>& words, const std::string& separator);

// Without the blanks around each part. Empty parts are left out.
std::vector<std::string> split_at_commas(const std::string& text);

// Returns the word in the quotes that make a shell pass it as it is.
std::string for_shell(const std::string& word);

// Returns names for a message, each in such quotes if it needs any.
std::string listed_for_shell(const std::vector<std::string>& names);

// Returns the path that a word means, also where no shell has replaced its ~. Throws if there is no home folder.
std::string path_of(const std::string& word);

// Whether two names are the same in any case.
bool same_name(const std::string& a, const std::string& b);

// A text that a function of the API writes into a buffer. `ask(buffer, &cch)` returns its status; cch is the capacity, then the
// length. Somebody may make the text longer between two tries.
template <class Ask>
DWORD read_text(std::string& text, Ask ask) {
  Wide buffer(64, 0);
  for (;;) {
    auto cch = static_cast<DWORD>(buffer.size());
    const DWORD result = ask(buffer.data(), &cch);
    if (result == ERROR_SUCCESS) text = narrow(buffer.c_str());
    if (result != ERROR_MORE_DATA) return result;
    buffer.assign(cch + 1, 0);
  }
}

}  // namespace clusctl
