#include <unistd.h>

#include "node/cli/cli.hpp"
#include "node/commands/allowance.hpp"
#include "node/commands/recovery.hpp"
#include "node/commands/steps.hpp"

namespace clus::node {
namespace {

struct RecoveryOptions {
  Settings settings{.roster = {.wanted_voters = 0}};
  Ranges ranges;
  std::string file;
  bool foreground = false, accepts_loss = false, takes_allowlist = false;
};

// Shows a backup's allowlist, and adds it only if root confirms, because a backup file is not trusted. Returns false if
// that fails or is declined, which does not abort the restore.
bool offer_allowlist(const Files& files, const SavedAllowlist& saved, bool is_confirmed) {
  if (saved.text.empty()) return true;
  bool is_refused = false;
  try {
    allow_saved(files, saved,
                {.is_confirmed = is_confirmed, .is_dry_run = !is_confirmed && ::isatty(STDIN_FILENO) == 0});
  } catch (const Refusal& refusal) {
    say(refusal.what());
    is_refused = true;
  }
  say("To add the allowlist of the backup on any machine: clusnode allow --from-backup FILE");
  return !is_refused;
}

int serve_new_site(const Files& files, bool in_foreground) {
  const int status = serve(files, in_foreground);
  if (status == 0 && !in_foreground) await_keeper(files);
  return status;
}

}  // namespace

void declare_recovery(CommandLine& line) {
  const auto options = std::make_shared<RecoveryOptions>();
  const CLI::Validator names_a_file(
      [](const std::string& file) { return Path(file).has_filename() && file != "-" ? "" : "Name a file."; }, "");

  const auto back_up = [options](const Files& files) {
    back_up_site(files, options->file);
    return 0;
  };
  CLI::App& saving = line.add("backup", "Back up the running site to a file", back_up);
  saving.add_option("file", options->file, "File to create, or an earlier backup to overwrite")
      ->required()
      ->check(names_a_file);

  const auto restore = [options](const Files& files) {
    check_ranges(files, options->ranges);
    const SavedAllowlist saved = BackupReader(options->file).source().allowlist;
    if (options->takes_allowlist && saved.text.empty())
      throw Refusal("The backup has no allowlist. Leave out --with-allowlist.");
    restore_site(files, options->settings, options->file);
    const bool has_failed = !offer_allowlist(files, saved, options->takes_allowlist) && options->takes_allowlist;
    allow_ranges(files, options->ranges);
    const int status = serve_new_site(files, options->foreground);
    if (status == 0 && has_failed) throw Refusal("The site is restored, but the allowlist of the backup is not added.");
    return status;
  };
  CLI::App& restoring = line.add("restore", "Create a site on this machine from a backup", restore);
  restoring.add_option("file", options->file, "Backup file")->required()->check(names_a_file);
  declare_machine(restoring, options->settings, options->foreground);
  declare_voters(restoring, options->settings, "as in the backup");
  declare_ranges(restoring, options->ranges);
  restoring.add_flag("--with-allowlist", options->takes_allowlist, "Add the backup's allowlist without prompting");

  const auto recover = [options](const Files& files) {
    recover_site(files, options->accepts_loss);
    return serve_new_site(files, false);
  };
  line.add("recover", "Rebuild the site from this voter after a permanent loss of majority", recover)
      .add_flag("--accept-loss", options->accepts_loss, "Perform the recovery (default: only report what may be lost)");
}

}  // namespace clus::node
