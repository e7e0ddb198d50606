#include "runner/permissions/permissions.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "runner/lock_names.hpp"
#include "runner/permissions/command_line.hpp"
#include "runner/permissions/ownership.hpp"
#include "runner/permissions/request.hpp"
#include "runner/permissions/rules_file.hpp"

namespace clus::runner {
namespace {

using IsTaken = std::function<bool(const Grant&)>;

std::vector<Ip> permitted_addresses(const Rules& rules, const model::HostName& name, const Reserved& reserved) {
  std::vector<Ip> permitted;
  for (const std::string& text : name.addresses) {
    const auto address = Ip::parse(text);
    if (address && rules.permits(*address) && why_reserved(*address, reserved) == nullptr)
      permitted.push_back(*address);
  }
  return permitted;
}

// Like flaw_of_path(), but accepts a missing file, which the code that opens it reports with a better message.
std::optional<PathFlaw> flaw_unless_missing(const std::filesystem::path& path) {
  const auto flaw = flaw_of_path(path);
  return flaw && !flaw->is_missing ? flaw : std::nullopt;
}

// Returns a refusal with the "clusnode allow" command that lifts it. The command comes last, so that it is easy to
// copy.
Outcome not_allowed_on(const std::string& machine, const std::string& what, const std::string& arguments) {
  return {Error::AccessDenied, "Root has not allowed " + what + " on " + machine + ". To allow it, run as root on " +
                                   machine + ": clusnode allow " + arguments};
}

Verdict verdict_on_dll(const Rules& rules, const std::string& machine, const std::string& type) {
  if (const Entry* const entry = rules.match(DllEntry{type})) return grant_of(*entry);
  return not_allowed_on(machine, "a resource DLL for the type " + as_c_string(type),
                        "--resource-dll " + shell_word(type + "=FILE").value_or("TYPE=FILE"));
}

// Checks the request of one assigned resource against the allowlist. Used as a visitor of Request.
struct PermissionCheck {
  const Rules& rules;
  const std::string& machine;
  const model::Assignment& assignment;
  const Reserved& reserved;
  const IsTaken& is_taken;

  Outcome not_allowed(const std::string& what, const std::string& arguments) const {
    return not_allowed_on(machine, what, arguments);
  }
  Outcome not_allowed(const std::string& what) const {
    return not_allowed(what,
                       shell_word(assignment.name).value_or(shell_word(assignment.resource_id).value_or("RESOURCE")));
  }

  static Grant grant(const Ip& address, const Subnet& network, bool probes) {
    return {.lock = "address/" + address.text(), .what = AddressGrant{address, network, probes}};
  }

  Verdict lease(const Subnet& network) const {
    constexpr int kMostTries = 16'384;  // bounds the search, because a range may have 2^64 addresses
    const auto had = Ip::parse(assignment.spec.leased);
    bool has_any = false;
    const auto offer = [&](const Ip& address) -> std::optional<Grant> {
      if (why_reserved(address, network, reserved) != nullptr) return std::nullopt;
      has_any = true;
      Grant offered = grant(address, network, address != had || !assignment.spec.follows_another);
      if (is_taken(offered)) return std::nullopt;
      return offered;
    };
    if (had && network.contains(*had) && rules.permits(*had))
      if (const auto again = offer(*had)) return *again;
    for (const AddressRange& range : rules.addresses) {
      const Ip last = std::min(range.last, network.last());
      Ip address = std::max(range.first, network.first);
      for (int tries = 0; address <= last && tries < kMostTries; ++tries, address = address.next()) {
        if (const auto fresh = address == had ? std::nullopt : offer(address)) return *fresh;
        if (address == last) break;
      }
    }
    if (!has_any) return not_allowed("a range to lease from in " + network.text(), "--addresses FIRST-LAST");
    return Outcome{Error::AddressInUse, "The addresses that " + machine + " may lease in " + network.text() +
                                            " are all taken. To add some, run as root on " + machine +
                                            ": clusnode allow --addresses FIRST-LAST"};
  }

  Verdict operator()(const AddressRequest& request) const {
    if (!request.fixed) return lease(request.network);
    if (!rules.permits(*request.fixed)) return not_allowed("the address " + request.fixed->text());
    return grant(*request.fixed, request.network, !assignment.spec.follows_another);
  }

  Verdict operator()(const NameRequest& request) const {
    if (!rules.permits(request.label)) return not_allowed("the name " + request.label);
    if (rules.dns && !rules.dns->key_file.empty())
      if (const auto flaw = flaw_unless_missing(rules.dns->key_file)) return Outcome{Error::AccessDenied, flaw->why};
    return Grant{.lock = "name/" + request.label,
                 .what = NameGrant{.label = request.label,
                                   .addresses = permitted_addresses(rules, assignment.spec.name, reserved),
                                   .ttl_s = request.ttl_s,
                                   .dns = rules.dns,
                                   .owner = "clusapi-" + digest_of(assignment.cluster_id)}};
  }

  Verdict run_dll() const {
    Verdict verdict = verdict_on_dll(rules, machine, assignment.spec.type);
    if (auto* const granted = std::get_if<Grant>(&verdict)) {
      granted->lock = kDllLocks + digest_of(assignment.resource_id);
      auto& dll = std::get<DllGrant>(granted->what);
      dll.cluster_id = assignment.cluster_id;
      dll.resource_id = assignment.resource_id;
    }
    return verdict;
  }

  Verdict operator()(const ProgramRequest& request) const {
    if (std::holds_alternative<DllEntry>(request.entry)) return run_dll();
    const Entry* const entry = rules.match(request.entry);
    if (entry == nullptr) return not_allowed("a " + assignment.spec.type + " with these properties");
    if (!request.host_name.empty() && !rules.permits(request.host_name))
      return not_allowed("the host name " + request.host_name);
    Verdict verdict = grant_of(*entry);
    auto* const granted = std::get_if<Grant>(&verdict);
    if (granted == nullptr) return verdict;
    if (!request.host_name.empty()) std::get<ApplicationGrant>(granted->what).host_name = request.host_name;
    if (auto* const script = std::get_if<ScriptGrant>(&granted->what)) {
      constexpr std::size_t kLongestInstance = 36;  // a resource's ID; anyone who may change the cluster can store more
      script->resource_id = assignment.resource_id;
      script->instance = fit_for_lock(assignment.instance.substr(0, kLongestInstance));
    }
    return verdict;
  }

  Verdict operator()(const Outcome& refusal) const { return refusal; }
};

class RootsFile final : public Permissions {
 public:
  RootsFile(std::filesystem::path file, std::string machine) : file_(std::move(file)), machine_(std::move(machine)) {}

  Verdict judge(const model::Assignment& assignment, const Reserved& reserved, const IsTaken& is_taken) override {
    look();
    if (!mistake_.empty()) return refusal_for_mistake();
    return std::visit(PermissionCheck{rules_, machine_, assignment, reserved, is_taken},
                      request_of(assignment.spec, reserved));
  }

  std::optional<NameGrant> judge(const model::HostName& name, const Reserved& reserved) override {
    look();
    const auto label = label_of(name.label);
    if (!label || !rules_.permits(*label) || why_reserved(*label, reserved) != nullptr) return std::nullopt;
    NameGrant grant{.label = *label, .addresses = permitted_addresses(rules_, name, reserved)};
    if (grant.addresses.empty()) return std::nullopt;
    return grant;
  }

  Verdict judge_dll(const std::string& type) override {
    look();
    return mistake_.empty() ? verdict_on_dll(rules_, machine_, type) : refusal_for_mistake();
  }

  std::vector<DllGrant> listed_dlls() override {
    look();
    std::vector<DllGrant> listed;
    for (const Entry& entry : rules_.entries)
      if (const auto* dll = std::get_if<DllEntry>(&entry)) listed.push_back({dll->type, dll->path});
    return listed;
  }

  std::optional<Grant> find(const std::string& lock) override {
    look();
    for (const Entry& entry : rules_.entries) {
      const bool may_linger = std::holds_alternative<AgentEntry>(entry) || std::holds_alternative<UnitEntry>(entry);
      if (!may_linger || lock_of(entry) != lock) continue;
      if (const Verdict verdict = grant_of(entry); std::holds_alternative<Grant>(verdict))
        return std::get<Grant>(verdict);
    }
    return std::nullopt;
  }

  std::set<std::string> listed_units() override {
    look();
    return rules_.units();
  }

  std::optional<Watchdog> watchdog() override {
    look();
    return rules_.watchdog && !flaw_unless_missing(rules_.watchdog->device) ? rules_.watchdog : std::nullopt;
  }

 private:
  Outcome refusal_for_mistake() const {
    return {Error::AccessDenied,
            "Nothing may run on " + machine_ + " until root has corrected " + file_.string() + " there. " + mistake_};
  }

  // Reloads the allowlist if its text has changed. A missing file counts as empty, because "clusnode allow" is the
  // remedy for both.
  void look() {
    const auto text = read_rules_text(file_);
    if (text && *text == parsed_) return;
    const auto rules = text ? parse_rules(*text, file_) : Result<Rules>(text.error());
    rules_ = rules ? *rules : Rules{};
    parsed_ = rules ? std::optional(*text) : std::nullopt;
    mistake_ = rules || rules.error() == Error::FileNotFound ? "" : cause::kept_for(rules.error());
  }

  const std::filesystem::path file_;
  const std::string machine_;
  std::optional<std::string> parsed_;  // the file content from which rules_ was parsed
  Rules rules_;
  std::string mistake_;
};

}  // namespace

std::unique_ptr<Permissions> open_permissions(const std::filesystem::path& file, const std::string& machine) {
  return std::make_unique<RootsFile>(file, machine);
}

}  // namespace clus::runner
