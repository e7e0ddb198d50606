#include "resutils/find.hpp"

#include "base/text.hpp"

namespace clus::resutils {

Result<property_list::ListedValue> find_value(std::string_view list, TextView name,
                                              std::initializer_list<DWORD> formats) {
  const auto properties = property_list::read_any_property_list(list);
  if (!properties) return Error::InvalidData;
  const auto wanted = narrow(name);
  for (const auto& property : *properties) {
    if (!wanted || !same_folded(property.name, *wanted)) continue;
    for (const DWORD format : formats) {
      const std::size_t size = property_list::number_size(format);
      for (const auto& value : property.values)
        if (value.format() == format && (size == 0 || value.data.size() == size)) return value;
    }
    return Error::InvalidData;
  }
  return Error::FileNotFound;
}

}  // namespace clus::resutils
