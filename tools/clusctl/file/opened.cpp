#include "opened.hpp"

#include "base/text.hpp"
#include "property_list/registry_values.hpp"
#include "values.hpp"

namespace clusctl::file {
namespace {

// Windows pads texts and lists in several ways.
Setting in_one_form(Setting setting) {
  namespace list = clus::property_list;
  if (setting.type == REG_MULTI_SZ) setting.data = list::texts_bytes(texts_in(setting.data));
  if (setting.type == REG_SZ || setting.type == REG_EXPAND_SZ)
    setting.data = list::text_bytes(clus::to_utf8(list::text_in(setting.data)).value_or(""));
  return setting;
}

}  // namespace

Opened::Opened(HCLUSTER cluster, Sort sort, const std::string& name) : cluster_(cluster), sort_(sort), name_(name) {
  constexpr Kind kKinds[] = {Kind::Cluster, Kind::Node,  Kind::Interface, Kind::Network,
                             Kind::Type,    Kind::Group, Kind::Resource,  Kind::Resource};
  if (sort < Sort::Set) target_.emplace(cluster, kKinds[static_cast<std::size_t>(sort)], name);
  if (sort != Sort::Set) return;
  set_.reset(NEWER_FUNCTION(OpenClusterGroupSet)(cluster, wide(name).c_str()));
  if (!set_) throw failure(GetLastError());
}

OpenKey Opened::key(REGSAM access) const {
  const auto checked = [](HKEY key) {
    if (!key) throw failure(GetLastError());
    return OpenKey(key);
  };
  switch (sort_) {
    case Sort::Node:
      return checked(GetClusterNodeKey(node(), access));
    case Sort::Interface:
      return checked(GetClusterNetInterfaceKey(open_interface(cluster_, name_).get(), access));
    case Sort::Network:
      return checked(GetClusterNetworkKey(open_network(cluster_, name_).get(), access));
    case Sort::Type:
      return checked(GetClusterResourceTypeKey(cluster_, wide(name_).c_str(), access));
    case Sort::Group:
      return checked(GetClusterGroupKey(group(), access));
    case Sort::Resource:
    case Sort::Volume:
      return checked(GetClusterResourceKey(resource(), access));
    default:
      return checked(GetClusterKey(cluster_, access));
  }
}

DWORD Opened::control(DWORD code, void* in, DWORD cb_in, void* out, DWORD cb_out, DWORD* cb_told) const {
  const bool is_whole = code >> CLUSCTL_OBJECT_SHIFT != 0;
  if (is_whole) return ClusterGroupControl(group(), nullptr, code, in, cb_in, out, cb_out, cb_told);
  if (target_) return target_->control(code, in, cb_in, out, cb_out, cb_told);
  if (set_) {
    return NEWER_FUNCTION(ClusterGroupSetControl)(set(), nullptr, CLUSCTL_GROUPSET_CODE(code), in, cb_in, out, cb_out,
                                                  cb_told);
  }
  return NEWER_FUNCTION(ClusterAffinityRuleControl)(cluster_, wide(name_).c_str(), nullptr,
                                                    CLUSCTL_AFFINITYRULE_CODE(code), in, cb_in, out, cb_out, cb_told);
}

DWORD Opened::send(DWORD code, std::string input) const {
  DWORD cb = 0;
  return control(code, input.data(), static_cast<DWORD>(input.size()), nullptr, 0, &cb);
}

// Somebody may make the answer longer between two tries.
DWORD Opened::ask(DWORD code, std::string& answer) const {
  DWORD cb = 4096, result = ERROR_MORE_DATA;
  while (result == ERROR_MORE_DATA) {
    answer.assign(cb, '\0');
    result = control(code, nullptr, 0, answer.data(), cb, &cb);
    if (result == ERROR_MORE_DATA && cb <= answer.size()) break;
  }
  answer.resize(result == ERROR_SUCCESS ? cb : 0);
  return result;
}

std::string Opened::answer(DWORD code) const {
  std::string bytes;
  check(ask(code, bytes));
  return bytes;
}

std::string Opened::text(DWORD code) const {
  const Names texts = texts_in(answer(code));
  return texts.empty() ? std::string() : texts.front();
}

Settings Opened::properties(DWORD code) const { return settings_in(answer(code)); }

Settings settings_in(std::string_view bytes) {
  if (bytes.empty()) return {};
  const auto listed = clus::property_list::read_any_property_list(bytes);
  if (!listed) throw failure_for(ERROR_INVALID_DATA, "The cluster returned a malformed property list.");
  Settings settings;
  for (const auto& property : *listed) {
    if (property.values.empty()) continue;
    auto stored = clus::property_list::stored_value(property.values.front());  // a second value is the first, expanded
    if (stored) put(settings, in_one_form({property.name, stored->type, stored->data}));
  }
  return settings;
}

std::string owner_of(HGROUP group) {
  std::string node;
  check(read_text(node, [&](WCHAR* buffer, DWORD* cch) {
    return GetClusterGroupState(group, buffer, cch) == ClusterGroupStateUnknown ? GetLastError() : DWORD{ERROR_SUCCESS};
  }));
  return node;
}

std::string group_of(HRESOURCE resource) {
  std::string group;
  check(read_text(group, [&](WCHAR* buffer, DWORD* cch) {
    const auto state = GetClusterResourceState(resource, nullptr, nullptr, buffer, cch);
    return state == ClusterResourceStateUnknown ? GetLastError() : DWORD{ERROR_SUCCESS};
  }));
  return group;
}

}  // namespace clusctl::file
