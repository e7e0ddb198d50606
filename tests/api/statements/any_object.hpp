#pragma once
// Control codes and enumerations for any kind of object, so that one row can hold a statement against all of them.
#include <functional>

#include "statement.hpp"

namespace clus::test {

// Calls a control function without its handle, host node and code.
template <class Call>
Answer answer_from(const Call& call, std::string input = {}) {
  std::string output(65'536, '\0');
  DWORD bytes = 0;
  const DWORD error = call(input.empty() ? nullptr : input.data(), static_cast<DWORD>(input.size()), output.data(),
                           static_cast<DWORD>(output.size()), &bytes);
  output.resize(error == kSuccess ? bytes : 0);
  return {error, output};
}

// An object that takes control codes without their object: CLCTL_*.
class AnyObject {
 public:
  explicit AnyObject(HCLUSTER it) : AnyObject(ClusterControl, it, CLUS_OBJECT_CLUSTER) {}
  explicit AnyObject(HNODE it) : AnyObject(ClusterNodeControl, it, CLUS_OBJECT_NODE) {}
  explicit AnyObject(HGROUP it) : AnyObject(ClusterGroupControl, it, CLUS_OBJECT_GROUP) {}
  explicit AnyObject(HGROUPSET it) : AnyObject(ClusterGroupSetControl, it, CLUS_OBJECT_GROUPSET) {}
  explicit AnyObject(HRESOURCE it) : AnyObject(ClusterResourceControl, it, CLUS_OBJECT_RESOURCE) {}
  explicit AnyObject(HNETWORK it) : AnyObject(ClusterNetworkControl, it, CLUS_OBJECT_NETWORK) {}
  explicit AnyObject(HNETINTERFACE it) : AnyObject(ClusterNetInterfaceControl, it, CLUS_OBJECT_NETINTERFACE) {}
  AnyObject(HCLUSTER cluster, std::string_view type)
      : AnyObject([name = wide(type)](HCLUSTER it,
                                      auto... rest) { return ClusterResourceTypeControl(it, name.c_str(), rest...); },
                  cluster, CLUS_OBJECT_RESOURCE_TYPE) {}

  Answer ask(DWORD code, std::string input = {}) const {
    return answer_from([&](auto... rest) { return control_(code, rest...); }, std::move(input));
  }
  std::string id() const { return narrow(reinterpret_cast<const WCHAR*>(ask(CLCTL_GET_ID).bytes.c_str())); }

  using Properties = std::vector<model::ListedProperty>;
  static Properties decode(std::string_view bytes) {
    auto list = model::read_property_list(bytes);
    EXPECT_TRUE(list);
    return list ? *std::move(list) : Properties();
  }
  Properties properties(DWORD code) const { return decode(ask(code).bytes); }
  DWORD set(DWORD code, const Properties& properties) const { return ask(code, World::list(properties)).error; }

 private:
  template <class Control, class Handle>
  AnyObject(Control control, Handle handle, DWORD object)
      : control_([control = std::move(control), handle, object](DWORD code, auto... rest) {
          return control(handle, nullptr, code | object << CLUSCTL_OBJECT_SHIFT, rest...);
        }) {}

  std::function<DWORD(DWORD, void*, DWORD, void*, DWORD, LPDWORD)> control_;
};

inline std::vector<std::string> names_in(const AnyObject::Properties& properties) {
  std::vector<std::string> names;
  for (const auto& each : properties) names.push_back(each.name);
  return names;
}

// Returns the bytes of a property, or "?" if the list does not have it.
inline std::string bytes_in(const AnyObject::Properties& properties, std::string_view name) {
  for (const auto& each : properties)
    if (each.name == name) return each.values.front().data;
  return "?";
}

}  // namespace clus::test
