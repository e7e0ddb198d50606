#include "string_templates.hpp"

template class std::basic_string<char>;
template class std::basic_string<char16_t>;
template class std::basic_string_view<char>;
template class std::vector<std::string>;
