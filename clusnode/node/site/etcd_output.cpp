#include "node/site/etcd_output.hpp"

#include <nlohmann/json.hpp>
#include <utility>

namespace clus::node {
namespace {

std::string log_field(const nlohmann::json& entry, const char* name) {
  const auto found = entry.find(name);
  return found != entry.end() && found->is_string() ? found->get<std::string>() : std::string();
}

std::string log_text(const nlohmann::json& entry) {
  std::string text = log_field(entry, "msg");
  if (text == "discovery failed") text = "failed to start";  // etcd's wording for any failed start
  if (const std::string error = log_field(entry, "error"); !error.empty()) text += ": " + error;
  if (const std::string site = log_field(entry, "determined-cluster-version"); !site.empty()) text += ' ' + site;
  return text;
}

}  // namespace

std::string EtcdOutput::take(const std::string& line) {
  const auto entry = nlohmann::json::parse(line, nullptr, false);
  std::string text = line;
  bool is_fatal = false;
  if (entry.is_object()) {
    const std::string level = log_field(entry, "level");
    text = log_text(entry);
    // Suppress etcd 3.4's warning about a redundant compaction, which the daemons request on purpose.
    if (text == "failed to apply request: mvcc: required revision has been compacted") return {};
    is_fatal = level == "fatal" || level == "panic" || log_field(entry, "msg") == "server error";
  } else {
    dumps_ = dumps_ || line.starts_with("Usage:");
    if (dumps_) return {};
    dumps_ = is_fatal = line.starts_with("panic: ") || line.starts_with("fatal error: ");
  }
  if (text.find_first_not_of(" \t\r") == std::string::npos) return {};
  if (is_fatal && fatal_.empty()) fatal_ = text;
  return text == std::exchange(last_, text) ? std::string() : text;
}

}  // namespace clus::node
