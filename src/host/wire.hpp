#pragma once
// The messages between a host and its user, and their bytes, which are the same for x64 and x86. The user sends one
// Greeting and then Requests; the host sends Notices.
#include <optional>
#include <string_view>
#include <vector>

#include "host/terms.hpp"

namespace clus::host {

inline constexpr std::uint32_t kWireVersion = 1;

struct Greeting {
  std::uint32_t version = kWireVersion;
  std::string file{};
  std::string cluster{};
  std::vector<std::string> environment{};
  std::int64_t deadlock_ms = 0;
  bool operator==(const Greeting&) const = default;
};

enum class Verb {
  Open,
  Update,
  Close,
  Online,
  Offline,
  Terminate,
  LooksAlive,
  IsAlive,
  Control,
  TypeControl,
  Arbitrate,
  Release,
  Quit
};

struct Request {
  Verb verb = Verb::Quit;
  std::uint64_t number = 0;  // of its answer; 0: it gets none
  std::string id{};          // of the resource, or the name of the type
  Resource resource{};
  Control control{};
  Hints hints{};
  bool operator==(const Request&) const = default;
};

enum class News {
  Answered,    // number of the request, answer
  Failed,      // text: the id; answer
  Progressed,  // text: the id
  Logged,      // line
  Entered,     // number of a call into the DLL, text: which it is. So the user knows where a host has crashed
  Left,        // number of that call
  Beat,
  GivesUp,  // text: why the host ends now
};

struct Notice {
  News news = News::Beat;
  std::uint64_t number = 0;
  std::string text{};
  Answer answer{};
  Line line{};
  bool operator==(const Notice&) const = default;
};

// Returns the frame of a message: its size and its fields.
std::string encode(const Greeting& greeting);
std::string encode(const Request& request);
std::string encode(const Notice& notice);

// Collects bytes as they come, and gives out whole messages.
class Frames {
 public:
  void add(std::string_view bytes);

  // Returns nothing if no whole frame is there. A frame that is no such message breaks the stream for good.
  template <class Message>
  std::optional<Message> take();
  bool is_broken() const { return is_broken_; }

 private:
  std::string bytes_;
  std::size_t taken_ = 0;
  bool is_broken_ = false;
};

}  // namespace clus::host
