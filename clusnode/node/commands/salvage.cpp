#include "node/commands/salvage.hpp"

#include <unistd.h>

#include "node/commands/steps.hpp"
#include "node/site/backup.hpp"
#include "node/site/etcd_admin.hpp"
#include "node/site/lineage.hpp"
#include "node/site/rebased_store.hpp"
#include "store/etcd/etcd_store.hpp"

namespace clus::node {
namespace {

constexpr char kSalvagePeerSocket[] = "salvage:0";

// Returns the command that runs a copy of the member's data as a one-member cluster, because a member that starts
// without a majority answers nothing. The copy serves at `address`, and opens no peer port.
Command lone_member(const Files& files, const Settings& settings, const net::Address& address) {
  Command command = prepare_member(files, settings, keys_of(files));
  for (const std::string& word :
       {"--data-dir=" + salvage_folder(files).string(), "--listen-client-urls=https://" + net::text_of(address),
        std::string("--listen-peer-urls=unix://") + kSalvagePeerSocket}) {
    const std::string option = word.substr(0, word.find('=') + 1);
    std::erase_if(command, [&](const std::string& each) { return each.starts_with(option); });
    command.push_back(word);
  }
  command.emplace_back("--force-new-cluster");
  return command;
}

void clear_salvage(const Files& files) {
  remove_all(salvage_folder(files));
  remove(files.data() / kSalvagePeerSocket);
}

void save_copy(const Files& files, const Settings& settings, const Path& backup) {
  if (!succeeds({"cp", "-a", files.member_data() / ".", salvage_folder(files)}, STDERR_FILENO))
    throw Refusal(files.member_data().string() + " cannot be copied. Free up twice its size on that disk.");
  // Serve on the peer port, because the old site's daemons would mistake a response on the client port for a majority.
  const net::Address address = settings.address_of(settings.self, settings.self.peer_port(), tls_of(files, settings));
  Member member(lone_member(files, settings, address));
  insist(
      "etcd has read the data of this machine", std::chrono::minutes(2), [&] { confirm_majority(address); }, &member);
  const auto state = rebase(store::open_etcd(std::vector{address}).store, base_of(settings.roster.id));
  save_state(*state, {settings.roster, SystemClock().now()}, backup, kPageOfEtcd);
}

}  // namespace

void salvage(const Files& files, const Settings& settings, const Path& backup) {
  clear_salvage(files);
  try {
    save_copy(files, settings, backup);
  } catch (const Refusal&) {
    clear_salvage(files);
    throw;
  }
  clear_salvage(files);
}

}  // namespace clus::node
