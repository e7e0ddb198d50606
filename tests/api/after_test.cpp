#include "after_test.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "base/text.hpp"
#include "clusapi/testing.h"
#include "cluster_fixture.hpp"
#include "property_list/property_list.hpp"

namespace clus::test {
namespace {

using TextValues = std::map<std::string, std::vector<std::string>>;  // the strings of each value, by the value's name
using ObjectKeys = std::map<std::string, TextValues>;                // by the key's name, in upper case

TextValues text_values_of(HKEY key) {
  DWORD count = 0, longest_cch = 0, largest_cb = 0;
  ClusterRegQueryInfoKey(key, nullptr, nullptr, &count, &longest_cch, &largest_cb, nullptr, nullptr);
  Text name(longest_cch + 1, 0);
  std::string data(largest_cb + 1, '\0');
  TextValues values;
  for (DWORD i = 0; i < count; ++i) {
    DWORD cch = longest_cch + 1, cb = largest_cb, type = 0;
    if (ClusterRegEnumValue(key, i, name.data(), &cch, &type, reinterpret_cast<BYTE*>(data.data()), &cb) != kSuccess)
      break;
    if (type != REG_SZ && type != REG_MULTI_SZ) continue;
    for (const std::u16string& each : property_list::texts_in({data.data(), cb}))
      values[narrow(name.data())].push_back(to_utf8(each).value_or(""));
  }
  return values;
}

Key key_for_reading(HKEY parent, const WCHAR* name) {
  HKEY key = nullptr;
  ClusterRegOpenKey(parent, name, KEY_READ, &key);
  return Key(key);
}

ObjectKeys subkeys_with_values(HKEY root, const char* path) {
  const Key parent = key_for_reading(root, wide(path).c_str());
  ObjectKeys keys;
  WCHAR name[256];
  for (DWORD i = 0, cch = 256; ClusterRegEnumKey(parent.get(), i, name, &cch, nullptr) == 0; ++i, cch = 256)
    keys[fold_case(narrow(name))] = text_values_of(key_for_reading(parent.get(), name).get());
  return keys;
}

// Returns the GUIDs in a text, such as a dependency expression.
std::vector<std::string> guids_in(std::string_view text) {
  constexpr std::size_t kGuidLength = 36;
  std::vector<std::string> guids;
  while (!text.empty()) {
    const std::string_view run = text.substr(0, text.find_first_not_of("0123456789abcdefABCDEF-"));
    if (run.size() == kGuidLength && std::ranges::count(run, '-') == 4) guids.emplace_back(run);
    text.remove_prefix(std::min(text.size(), run.size() + 1));
  }
  return guids;
}

// Returns the IDs of objects that a value refers to. A dependency has the ID of its dependent as its name.
std::vector<std::string> ids_in_value(const std::string& name, const std::vector<std::string>& texts) {
  if (name == "Node" || name == "PreferredOwners" || name == "PossibleOwners") return texts;
  for (const char* without_references : {"ClusterInstanceID", "Description", "Name", "Path", "SharedVolumeGuid"})
    if (name == without_references) return {};
  std::vector<std::string> ids = guids_in(name);
  for (const std::string& text : texts) std::ranges::copy(guids_in(text), std::back_inserter(ids));
  return ids;
}

class RegistryCheck {
 public:
  RegistryCheck(HCLUSTER cluster, HKEY root) : cluster_(cluster) {
    for (const char* kind :
         {"AffinityRules", "Groups", "GroupSets", "NetworkInterfaces", "Networks", "Nodes", "Resources"}) {
      for (const auto& [id, values] : kinds_[kind] = subkeys_with_values(root, kind)) ids_.insert(id);
    }
    for (const char* key : {"Dependencies", "GroupDependencies", "Quorum"})
      kinds_[key][""] = text_values_of(key_for_reading(root, wide(key).c_str()).get());
    kinds_["the root"][""] = text_values_of(root);
  }

  void every_id_names_an_object() const {
    for (const auto& [kind, keys] : kinds_)
      for (const auto& [key, values] : keys)
        for (const auto& [name, texts] : values)
          for (const std::string& id : ids_in_value(name, texts))
            EXPECT_TRUE(ids_.contains(fold_case(id))) << name << " of " << kind << '\\' << key << " has the ID " << id;
  }

  void every_resource_is_in_one_group() {
    std::map<std::string, int> groups_of;
    for (auto& [id, values] : kinds_["Groups"])
      for (const std::string& resource : values["Contains"]) ++groups_of[fold_case(resource)];
    for (const auto& [id, values] : kinds_["Resources"]) EXPECT_EQ(groups_of[id], 1) << "groups of resource " << id;
  }

  void every_name_opens_its_object() {
    expect_names_to_open("Nodes", "NodeName", OpenClusterNode);
    expect_names_to_open("Groups", "Name", OpenClusterGroup);
    expect_names_to_open("GroupSets", "Name", OpenClusterGroupSet);
    expect_names_to_open("Resources", "Name", OpenClusterResource);
    expect_names_to_open("Networks", "Name", OpenClusterNetwork);
    expect_names_to_open("NetworkInterfaces", "Name", OpenClusterNetInterface);
  }

 private:
  template <class Handle>
  void expect_names_to_open(const char* kind, const char* value, Handle(WINAPI* open_object)(HCLUSTER, LPCWSTR)) {
    for (auto& [id, values] : kinds_[kind])
      for (const std::string& name : values[value])
        EXPECT_NE(Closing<Handle>(open_object(cluster_, wide(name).c_str())), nullptr) << name << " of " << kind;
  }

  HCLUSTER cluster_;
  std::map<std::string, ObjectKeys> kinds_;
  std::set<std::string> ids_;
};

// Returns null if the request fails, as it can after a test that damages its state folder.
nlohmann::json reply_to(HCLUSTEST session, const char* operation, const std::string& cluster = {}) {
  const char* reply = nullptr;
  ClusapiTestRequest(session, cluster.c_str(), operation, nullptr, &reply);
  return reply ? nlohmann::json::parse(reply) : nlohmann::json();
}

void check_registry(HCLUSTEST session, const std::string& name) {
  const nlohmann::json opened = reply_to(session, "test open", name);
  if (opened.is_null()) return;
  // NOLINTNEXTLINE(performance-no-int-to-ptr): the reply has the handle as a number
  const Cluster cluster(reinterpret_cast<HCLUSTER>(opened.at("handle").get<std::uintptr_t>()));
  const Key root(GetClusterKey(cluster.get(), KEY_READ));
  if (!root) return;  // the cluster has no quorum
  SCOPED_TRACE("after the test, in the registry of " + name);
  RegistryCheck check(cluster.get(), root.get());
  check.every_id_names_an_object();
  check.every_resource_is_in_one_group();
  check.every_name_opens_its_object();
}

// The log stays open until the next state folder is used.
void expect_no_open_file_in([[maybe_unused]] const std::filesystem::path& folder) {
#if !defined(_WIN32)
  const std::string inside = std::filesystem::canonical(folder).string() + '/';
  std::error_code unknown;  // as for the descriptor of this listing
  for (const auto& descriptor : std::filesystem::directory_iterator("/proc/self/fd", unknown)) {
    const std::filesystem::path file = std::filesystem::read_symlink(descriptor, unknown);
    const bool is_inside = file.string().starts_with(inside);
    EXPECT_FALSE(is_inside && file.filename().string().find(".log") == std::string::npos) << file << " is open";
  }
#endif
}

}  // namespace

void check_after_test(const std::filesystem::path& state_folder) {
  HCLUSTEST session = nullptr;
  if (ClusapiTestOpen(CLUSAPI_TEST_VERSION, nullptr, nullptr, &session) != kSuccess) return;
  ClusapiTestRequest(nullptr, nullptr, "fault bypass", R"({"calls": "all"})", nullptr);
  for (const nlohmann::json& cluster : reply_to(session, "cluster list")) check_registry(session, cluster.at("name"));
  ClusapiTestRequest(nullptr, nullptr, "fault bypass", R"({"calls": "none"})", nullptr);
  for (const nlohmann::json& warning : reply_to(session, "test end"))
    EXPECT_FALSE(warning.get<std::string>().starts_with("The test left handles open")) << warning;
  ClusapiTestClose(session);
  expect_no_open_file_in(state_folder);
}

}  // namespace clus::test
