#include "node/host/secrets.hpp"

#include "model/ground/keys.hpp"
#include "node/host/programs.hpp"
#include "node/refusal.hpp"

namespace clus::node {

void protect_allowlist(const Files& files) noexcept {
  using std::filesystem::perms;
  // Leave a right to write as it is, so that a file that others may have changed still allows nothing.
  constexpr perms kReadByOthers = perms::group_read | perms::others_read;
  for (const Path& file : {files.permissions(), files.original_permissions()}) {
    std::error_code error;
    const perms mode = status(file, error).permissions();
    if (!error && (mode & kReadByOthers) != perms::none)
      permissions(file, kReadByOthers, std::filesystem::perm_options::remove, error);
  }
}

bool holds_secrets(const Files& files) { return exists(files.permissions()) || exists(files.runner_seen()); }

void close_if_site_has_runner(const Files& files, const Settings& settings, store::Store& site) {
  if (exists(files.runner_seen())) return;
  if (!holds_secrets(files) && must(site.range(store::below(std::string(model::keys::kShifts)))).kvs.empty()) return;
  if (settings.group.empty() && exists(files.run())) restrict_programs(files, {});
  write_file(files.runner_seen(), "", 0600);
}

}  // namespace clus::node
