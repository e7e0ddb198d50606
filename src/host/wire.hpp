#pragma once
// The messages between a resource host and the process that started it, and their encoding, which is identical on x64
// and x86. The parent sends one Greeting and then Requests; the host sends Notices.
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
  Quit = 12  // as in the released hosts, which have the same kWireVersion
};

struct Request {
  Verb verb = Verb::Quit;
  std::uint64_t number = 0;  // identifies the request in the host's response; 0 if no response is wanted
  std::string id{};          // resource ID, or the resource type name for TypeControl
  Resource resource{};
  Control control{};
  Hints hints{};
  bool operator==(const Request&) const = default;
};

enum class News {
  Answered,    // a request has completed; `number` identifies the request, `answer` is the result
  Failed,      // an online resource has failed; `text` is the resource ID, `answer` the error
  Progressed,  // a pending resource has a new checkpoint; `text` is the resource ID
  Logged,      // a line for the cluster log, in `line`
  Entered,     // DLL call `number` has begun; `text` describes the call, for crash messages
  Left,        // DLL call `number` has returned
  Beat,
  GivesUp,  // the host exits because a DLL call timed out; `text` is the message
};

struct Notice {
  News news = News::Beat;
  std::uint64_t number = 0;
  std::string text{};
  Answer answer{};
  Line line{};
  bool operator==(const Notice&) const = default;
};

// Serializes a message as one frame: the size, then the fields.
std::string encode(const Greeting& greeting);
std::string encode(const Request& request);
std::string encode(const Notice& notice);

// Buffers received bytes, and splits them into complete messages.
class Frames {
 public:
  void add(std::string_view bytes);

  // Removes and returns the next message, or nullopt if no complete frame has arrived. A malformed frame sets
  // is_broken() permanently.
  template <class Message>
  std::optional<Message> take();
  bool is_broken() const { return is_broken_; }

 private:
  std::string bytes_;
  std::size_t taken_ = 0;
  bool is_broken_ = false;
};

}  // namespace clus::host
