#pragma once
// What `clusctl explore` and the library in its command tell each other. They are of one release, so this may change.
//
// The library answers in the journal, a file of JSON Lines in the state folder. A line has one of these members:
//   function          a record of the trace, with `object`, `control_code`, the possible `disturbances` and, for a
//                     buffer that can grow, `capacity` and `size`. Only in a run without a disturbance
//   truncated         a process has made more than kMostLearnedCalls
//   disturbed         the chosen call has come; false if the disturbance was not possible then. With the state `folder`,
//                     the `cluster`, the `nodes` that it has failed, its `faults`, and whether the program is `cut_off`
//                     After a reboot that fails, `stays_away` is true
//   action            "shutdown" or "stop" (of its cluster service) for a computer, "offline" or "create" for a role.
//                     With the `object` and the `call`. For a node, with whether it was `up`, the `roles` that it ran,
//                     the `unready` and the `leaving` other nodes, and whether the cluster `loses_quorum`
//   entered           a function that is called for the `count`th time at a place; only some counts are written
//   failed            a function that has returned the error `code`, once for each pair
//   retried           the disturbed function has succeeded for the same object since
//   spins             a function that has failed `count` times at a place without a pause
//   used_after_close  the function that got a closed handle
//   invalid_handle    the function that got another invalid one
//   never_closed      as in the trace
//   snapshot          the clusters of a fixture at its end
//   processes         1 or -1: one has made its first call, with its `process` and `program`, or has exited
//   fatal             the signal or exception that is about to end a `process`; 0: it has survived
//   unloads           1: one has unloaded the library instead
//   aborted           on Windows, a C runtime has reported a failed assertion
//
// A line about a call has its `place`: null, {module, offset}, or {caller, file, line, cmdlet} from an interpreter.
// A place also has the `operation` for which the call is made, if that is a request of WMI.
#include <charconv>
#include <optional>
#include <string>
#include <string_view>

namespace clus::config {

inline constexpr const char* kJournal = "/explore.jsonl";
inline constexpr const char* kOutageFile = "/explore.outage";  // while it exists, the connection is lost
inline constexpr std::size_t kMostLearnedCalls = 100'000;

// The disturbances that both sides treat specially.
inline constexpr std::string_view kLostReply = "lost-reply", kConnectionLost = "connection-lost",
                                  kBufferGrows = "buffer-grows", kNodeRestarts = "node-restarts",
                                  kQuorumLost = "quorum-lost", kDeleted = "deleted", kPhasePrefix = "phase-",
                                  kPending = "pending", kStartFails = "start-fails", kDrainFails = "drain-fails",
                                  kNameMissing = "name-missing", kAddressMissing = "address-missing",
                                  kBootFails = "boot-fails", kServiceFails = "service-fails", kPathLost = "path-lost";
inline constexpr std::string_view kRebootAccidents[] = {kBootFails, kServiceFails, kPathLost};

// What happens at which call. As a text it is FUNCTION:NUMBER:NAME[:OBJECT].
struct Disturbance {
  std::string function;
  std::size_t number = 0;  // from 1, among the calls of the function for this object
  std::string name, object;

  std::string text() const {
    return function + ':' + std::to_string(number) + ':' + name + (object.empty() ? "" : ':' + object);
  }

  static std::optional<Disturbance> from_text(std::string_view text) {
    const auto next_part = [&text] {
      const std::string_view part = text.substr(0, text.find(':'));
      text.remove_prefix(part.size() + (part.size() < text.size() ? 1 : 0));
      return part;
    };
    Disturbance read;
    read.function = next_part();
    const std::string_view digits = next_part();
    const char* const end = digits.data() + digits.size();
    if (std::from_chars(digits.data(), end, read.number).ptr != end || read.number == 0) return std::nullopt;
    read.name = next_part();
    read.object = text;
    return read.function.empty() || read.name.empty() ? std::nullopt : std::optional(read);
  }
};

struct ExplorationSetting {
  std::string folder;                 // CLUSAPI_EXPLORE_FOLDER: only it and those of fixtures may be disturbed
  std::optional<Disturbance> chosen;  // CLUSAPI_EXPLORE_ONLY
};

// Returns nothing outside of `clusctl explore`, and in a program that has more rights than whoever has started it.
std::optional<ExplorationSetting> exploration_setting();

}  // namespace clus::config
