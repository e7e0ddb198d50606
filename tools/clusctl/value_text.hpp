#pragma once
// The value of a property as people type it. What text_of() prints is read back as the same value.
#include <optional>
#include <string>
#include <vector>

#include "clusapi.h"

namespace clusctl {

// The words for the types of values, which --as takes.
std::vector<std::string> type_words();
std::optional<WORD> format_of_word(const std::string& word);  // a CLUSTER_PROPERTY_FORMAT
std::string word_of_format(WORD format);

// Returns the bytes of the value; nothing if the text is no value of that format.
std::optional<std::string> value_from_text(const std::string& text, WORD format);

std::string what_it_takes(WORD format);    // such as "a number"
std::string range_of_format(WORD format);  // such as "It is from 0 to 65535."; may be empty

}  // namespace clusctl
