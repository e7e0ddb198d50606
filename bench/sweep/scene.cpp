#include "scene.hpp"

#include <cstring>

namespace clus::bench {

Scene::Scene(int count, Clock clock) : n(count), cluster(Request(3).create()), clock_(clock) {
  if (!cluster) throw std::runtime_error("CreateCluster: " + std::to_string(GetLastError()));
  for (DWORD i = 0; i < 3; ++i) nodes[i] = OpenClusterNodeById(cluster, i + 1);
}

Scene::~Scene() {
  destroy_with_roles(cluster);
  CloseCluster(cluster);
}

void Scene::measure(const char* name, int calls, const std::function<DWORD(int)>& call, const char* grows) {
  Step step{name ? name : "its preparation", 0, grows};
  const double begin = clock_();
  for (int i = 0; i < calls && step.error == ERROR_SUCCESS; ++i)
    if (const DWORD status = call(i); status != ERROR_IO_PENDING) step.error = status;
  step.seconds = clock_() - begin;
  if (name || step.error != ERROR_SUCCESS) steps_.push_back(step);
}

PCWSTR Scene::name(const char* stem, int number) {
  return names_.emplace_back(std::make_unique<Text>(wide(stem + std::to_string(number))))->c_str();
}

PCWSTR Scene::all_of(const char* stem) {
  std::string all;
  for (int i = 0; i < n; ++i) all.append(i == 0 ? "[" : " and [").append(stem).append(std::to_string(i)) += ']';
  return names_.emplace_back(std::make_unique<Text>(wide(all)))->c_str();
}

HGROUP Scene::group(const char* name) {
  HGROUP made = CreateClusterGroup(cluster, wide(name).c_str());
  HRESOURCE resource = startable(CreateClusterResource(made, wide(name).c_str(), kApplication, 0));
  return resource && CloseClusterResource(resource) ? made : nullptr;
}

std::vector<HGROUP> Scene::groups(const char* stem) {
  std::vector<HGROUP> all;
  prepare([&](int i) { return all.emplace_back(group((stem + std::to_string(i)).c_str())); });
  all.resize(n);
  return all;
}

std::vector<HRESOURCE> Scene::resources(HGROUP group, const char* stem, PCWSTR type) {
  std::vector<HRESOURCE> all(n);
  prepare([&](int i) { return all[i] = CreateClusterResource(group, name(stem, i), type, 0); });
  if (Text(type) == kApplication) prepare([&](int i) { return startable(all[i]); });
  return all;
}

std::vector<DWORD> number_property(const Text& name, DWORD number) {
  const auto cb = static_cast<DWORD>((name.size() + 1) * sizeof(WCHAR));
  std::vector<DWORD> list{1, CLUSPROP_SYNTAX_NAME, cb};
  list.resize(list.size() + (cb + sizeof(DWORD) - 1) / sizeof(DWORD));
  std::memcpy(&list[3], name.c_str(), cb);
  list.insert(list.end(), {CLUSPROP_SYNTAX_LIST_VALUE_DWORD, sizeof number, number, 0, 0});
  return list;
}

}  // namespace clus::bench
