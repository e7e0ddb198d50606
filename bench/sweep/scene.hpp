#pragma once
// A scene is a script of steps in a cluster of its own. It is played with three numbers of objects, and each of its steps
// is one row of the sweep. The forms of a function with Ex take turns with the plain one.
#include <functional>
#include <memory>
#include <string>
#include <type_traits>
#include <vector>

#include "../cluster.hpp"

namespace clus::bench {

// Why the work of one call grows with N: the job is larger, or it is this library's way of doing it.
namespace grows {
inline constexpr char kDescriptor[] = "larger job: each call rewrites one security descriptor with N entries";
inline constexpr char kRule[] = "larger job: the place of a group depends on those of all N groups of its rule";
inline constexpr char kVotes[] = "larger job: the answer depends on the votes of all N nodes";
inline constexpr char kChain[] = "larger job: each call also asks for the start of up to N groups that it depends on";

inline constexpr char kList[] = "our design: each call reads or rewrites one registry value that lists all N";
inline constexpr char kGroup[] = "our design: each call plans the whole group of N resources";
inline constexpr char kNodes[] = "our design: each call reads all N nodes";
inline constexpr char kDisks[] = "our design: each call reads the names of all N disks";
inline constexpr char kBlock[] = "our design: each call reads who has the addresses of one block, of up to 256";
inline constexpr char kNames[] = "our design: each call looks for the cluster's names and hosts among those of all N";
inline constexpr char kAllClusters[] = "our design: each call first brings all N clusters up to date";
}  // namespace grows

inline constexpr PCWSTR kApplication = u"Generic Application";
inline constexpr PCWSTR kReason = u"sweep";
inline constexpr DWORD kRoom = 1 << 18;  // of Scene::text, in characters or in bytes

struct Step {
  std::string name;
  double seconds = 0;
  const char* grows = nullptr;
  DWORD error = ERROR_SUCCESS;  // of the first call that failed
};

// What a step makes of the result of a call.
inline DWORD holds(bool is_right) {
  if (is_right) return ERROR_SUCCESS;
  return GetLastError() != ERROR_SUCCESS ? GetLastError() : ERROR_INVALID_DATA;
}

class Scene {
 public:
  using Clock = double (*)();  // seconds

  Scene(int count, Clock clock);
  ~Scene();
  Scene(const Scene&) = delete;
  Scene& operator=(const Scene&) = delete;

  // Each of these is a step. A call returns a status or a handle.
  void each(const char* name, const auto& call, const char* grows = nullptr) {  // call(0) to call(n - 1)
    measure(name, n, as_status(call), grows);
  }
  void once(const char* name, const auto& call, const char* grows = nullptr) {  // one call that is about all N
    measure(name, 1, as_status([&](int) { return call(); }), grows);
  }

  // What the steps need is made outside their time.
  void prepare(const auto& call) { measure(nullptr, n, as_status(call), nullptr); }
  std::vector<HGROUP> groups(const char* stem);  // N, each with one resource
  std::vector<HRESOURCE> resources(HGROUP group, const char* stem, PCWSTR type = kApplication);
  HGROUP group(const char* name);  // with one resource

  // Returns a name that is valid as long as the scene.
  PCWSTR name(const char* stem, int number);
  PCWSTR all_of(const char* stem);  // "[stem0] and [stem1] ..."

  const std::vector<Step>& steps() const { return steps_; }

  const int n;
  HCLUSTER cluster = nullptr;
  HNODE nodes[3] = {};

  // Room for any answer.
  std::vector<WCHAR> text = std::vector<WCHAR>(kRoom);
  DWORD* room() { return &(room_ = kRoom); }
  template <class Item>
  Item* as() {
    return reinterpret_cast<Item*>(text.data());
  }

 private:
  static std::function<DWORD(int)> as_status(auto call) {
    return [call](int i) -> DWORD {
      if constexpr (std::is_pointer_v<decltype(call(i))>)
        return holds(call(i) != nullptr);
      else
        return static_cast<DWORD>(call(i));
    };
  }
  void measure(const char* name, int calls, const std::function<DWORD(int)>& call, const char* grows);

  const Clock clock_;
  std::vector<Step> steps_;
  std::vector<std::unique_ptr<Text>> names_;
  DWORD room_ = 0;
};

// Opens a list, reads all of it, and closes it.
template <class List>
DWORD read_list(List list, auto count, auto item, auto close) {
  if (!list) return GetLastError();
  DWORD status = ERROR_SUCCESS;
  for (DWORD i = 0, all = count(list); i < all && status == ERROR_SUCCESS; ++i) status = item(list, i);
  close(list);
  return status;
}

// The same for the many lists whose items are a type and a name.
template <class List>
DWORD read_names(Scene& s, List list, auto count, auto item, auto close) {
  DWORD type = 0;
  return read_list(
      list, count, [&](List in, DWORD i) { return item(in, i, &type, s.text.data(), s.room()); }, close);
}

// The same for those whose items are a structure.
template <class Item, class List>
DWORD read_items(Scene& s, List list, auto count, auto item, auto close) {
  return read_list(
      list, count, [&](List in, DWORD i) { return item(in, i, s.as<Item>(), s.room()); }, close);
}

// Returns a property list of one number.
std::vector<DWORD> number_property(const Text& name, DWORD number);

struct Script {
  const char* name;
  void (*play)(Scene&);
  int n = 30;
};

// By subject, each in the file of its name.
std::vector<Script> cluster_scripts();
std::vector<Script> control_scripts();
std::vector<Script> group_scripts();
std::vector<Script> notify_scripts();
std::vector<Script> registry_scripts();
std::vector<Script> resource_scripts();

}  // namespace clus::bench
