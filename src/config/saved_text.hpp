#pragma once
// What editors and shells make of a text file, taken back before it is parsed.
#include <string>
#include <string_view>

namespace clus::config {

// The text of a file in UTF-8, without a byte order mark. UTF-16 is known by its mark, or by the zero byte of its first
// character, which JSON has in ASCII. Windows PowerShell writes it for ">". What is no valid text stays invalid. A
// carriage return that ends a line by itself becomes a line feed.
std::string utf8_as_saved(std::string_view bytes);

// Returns the text without the carriage returns and line feeds at its end.
std::string_view without_line_end(std::string_view text);

// Replaces what is not ASCII in comments with spaces. Older versions of Notepad save in the code page of the system.
void blank_non_ascii_in_comments(std::string& json);

// Turns the comma behind the last element of an object or an array into a space, so that every line stays where it is.
void drop_last_commas(std::string& json);

}  // namespace clus::config
