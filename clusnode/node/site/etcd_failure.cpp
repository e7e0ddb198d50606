#include "node/site/etcd_failure.hpp"

#include <algorithm>
#include <array>
#include <fstream>

namespace clus::node {
namespace {

constexpr char kStartsAgain[] = " etcd then starts by itself.";

// Returns the two files that can hold etcd's error text. They are on different file systems, in case one is full.
std::array<Path, 2> trouble_files(const Files& files) {
  return {files.run() / "member.trouble", files.data() / "member.trouble"};
}

// Returns instructions for rebuilding this machine's etcd data. A plain `clusnode leave` works only while the other
// voters are a majority.
std::string way_to_new_data(const Settings& settings) {
  std::vector<Machine> others = settings.roster.voters();
  std::erase_if(others, [&](const Machine& each) { return each.id == settings.self.id; });
  if (others.empty())
    return "No other machine has the state. Run \"clusnode leave --force\", and then \"clusnode restore FILE\" with a "
           "backup, or \"clusnode init\" for an empty site.";
  const Machine& other = others.front();
  const std::string join = "\"clusnode join " +
                           (other.port == config::kDaemonPort ? other.host : net::text_of({other.host, other.port})) +
                           " --name " + settings.self.name + "\", with its other original options.";
  if (others.size() == 1)
    return "Run \"clusnode recover\" on " + other.name +
           ", which has no majority alone. Then run on this machine \"clusnode leave --force\", and join again: " +
           join;
  return "Run \"clusnode leave\" on this machine, and join again: " + join;
}

}  // namespace

std::string EtcdFailure::text() const {
  return cause + (remedy.empty() ? "" : " " + remedy) + (evidence.empty() ? "" : " (" + evidence + ")");
}

// Maps etcd's last error message to a known cause. Matches operating system errors first, because etcd reports them in
// the same messages as damaged data.
std::optional<EtcdFailure> diagnose(const std::string& last_words, const Files& files, const Settings& settings) {
  const auto says = [&](std::initializer_list<const char*> signs) {
    return std::any_of(signs.begin(), signs.end(),
                       [&](const char* sign) { return last_words.find(sign) != std::string::npos; });
  };
  const std::string data = files.data().string();
  const Machine& self = settings.self;
  // The patterns omit the first letter, because Go's error texts are in lower case and C's are capitalized.
  if (says({"o space left on device", "isk quota exceeded"}))
    return EtcdFailure{"The disk of " + data + " is full.", last_words,
                       std::string("Free up at least 200 MB there.") + kStartsAgain};
  if (says({"ead-only file system", "nput/output error"}))
    return EtcdFailure{"The disk of " + data + " fails, or cannot be written.", last_words,
                       std::string("Repair its file system, and mount it for writing.") + kStartsAgain};
  if (says({"address already in use"}))
    return EtcdFailure{"Another program uses an etcd port, " + std::to_string(self.client_port()) + " or " +
                           std::to_string(self.peer_port()) + ".",
                       last_words, std::string("Find it with \"ss -ltnp\", and stop it.") + kStartsAgain};
  if (says({"cannot assign requested address"}))
    return EtcdFailure{"This machine does not have the address " + settings.listen + ", on which etcd is to listen.",
                       last_words,
                       "Give it that address, or correct \"listen\" in " + files.settings().string() +
                           " and run \"clusnode stop\" and \"clusnode start\"."};
  if (says({"permission denied"}) && !says({"listen tcp"}))
    return EtcdFailure{"etcd may not use its files in " + data + ".", last_words,
                       "Give them to the user who runs the daemon: \"chown -R USER " + data + "\"." + kStartsAgain};
  if (says({"permanently removed"}))
    return EtcdFailure{"This machine was removed from its site.",
                       {},
                       "\"clusnode leave\" clears it, so that it can join again.",
                       true};
  if (says({"Was the raft log corrupted, truncated, or lost"}))
    return EtcdFailure{
        "The etcd data lacks changes that this machine acknowledged. It was rolled back, for example to a virtual "
        "machine snapshot.",
        {},
        way_to_new_data(settings),
        true};
  if (says({"invalid downgrade", "cannot be downgraded", "incompatible with current running cluster"}))
    return EtcdFailure{
        "The program " + settings.etcd + " is an older etcd than the site runs, which cannot be downgraded.",
        last_words, std::string("Install the newer etcd again.") + kStartsAgain};
  if (says({"flag provided but not defined"}))
    return EtcdFailure{"The program " + settings.etcd + " is an etcd that this clusnode does not know.", last_words,
                       "Install the etcd that the machine had before, or upgrade clusnode."};
  if (says({"wal: ", "walpb: ", "snap: ", "proto: ", "crc mismatch", "invalid database", "checksum error", "freepages",
            "already freed", "invalid page type", "failed to recover v3 backend", "fatal error: fault"}))
    return EtcdFailure{"The etcd data in " + files.member_data().string() + " is damaged.", last_words,
                       way_to_new_data(settings)};
  return std::nullopt;
}

EtcdFailure crash_loop(const std::string& ending, const Files& files, const Settings& settings) {
  return {
      .cause = "etcd keeps exiting.",
      .evidence = ending,
      .remedy = "Check its output in " + files.log().string() +
                ", and whether the machine is short of memory. If its data is at fault: " + way_to_new_data(settings),
      .needs_long_run = true};
}

EtcdFailure missing_data(const Files& files, const Settings& settings) {
  return {"The data of this machine's etcd member is missing in " + files.member_data().string() + ".",
          {},
          way_to_new_data(settings)};
}

void publish_trouble(const Files& files, const std::string& text) {
  bool is_told = text.empty();
  for (const Path& file : trouble_files(files)) {
    try {
      if (!is_told) {
        // Create the runtime folder as private; the daemon sets its final permissions later.
        if (!exists(file.parent_path())) make_folder(file.parent_path(), 0700);
        write_file(file, text, 0644);
        is_told = true;
        continue;
      }
    } catch (const std::exception&) {  // try the next file; the error text is also in the log
    }
    std::error_code ignored;
    remove(file, ignored);
  }
}

std::string member_trouble(const Files& files) {
  std::string text;
  for (const Path& file : trouble_files(files)) {
    if (std::ifstream stream(file); std::getline(stream, text, '\0')) break;
  }
  return text;
}

}  // namespace clus::node
