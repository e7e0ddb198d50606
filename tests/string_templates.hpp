#pragma once
// The linker keeps the first copy of a template. Without these declarations that is the tests' unoptimized copy, which
// slows down the libraries, too.
#include <string>
#include <string_view>
#include <vector>

extern template class std::basic_string<char>;
extern template class std::basic_string<char16_t>;
extern template class std::basic_string_view<char>;
extern template class std::vector<std::string>;
