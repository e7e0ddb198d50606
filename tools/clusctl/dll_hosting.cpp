#include "dll_hosting.hpp"

#include <chrono>
#include <csignal>
#include <cstdio>
#include <thread>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "clusters.hpp"
#include "engine/engine.hpp"
#include "failure.hpp"
#include "model/state/resources/dll_rows.hpp"
#include "supervisor/supervisor.hpp"
#include "text.hpp"

namespace clusctl {

namespace model = clus::model;

struct Mapping {
  model::DllType type;
  clus::host::Launch launch;
};

namespace {

constexpr char kOnlySupervisor[] = "resource-dlls";  // the id that every supervisor of a state folder holds

template <class Result>
void require_success(const Result& result) {
  if (result) return;
  const std::string cause(clus::cause::kept_for(result.error()));
  throw failure_for(clus::to_win32(result.error()), cause.empty() ? nullptr : cause.c_str());
}

template <class T>
T value_or_failure(clus::Result<T> result) {
  require_success(result);
  return *std::move(result);
}

// A file may have "=" in its name, so the first one counts.
Mapping read_mapping(const Call& call, const std::string& word) {
  const std::size_t cut = word.find('=');
  if (cut == 0 || cut == std::string::npos || cut + 1 == word.size())
    throw WrongUsage{"\"" + word + "\" is not of the form TYPE=FILE", call.command->words};
  const std::string type = word.substr(0, cut), file = path_of(word.substr(cut + 1));
  require_success(model::check_dll_type(type));
  return {{type, file.substr(file.find_last_of("/\\") + 1)},
          {.program = value_or_failure(clus::host::find_program(file)), .file = file, .cluster = {}, .node = {}}};
}

std::vector<Mapping> read_mappings(const Call& call, const std::vector<std::string>& words) {
  std::vector<Mapping> all;
  for (const std::string& word : words) {
    Mapping mapping = read_mapping(call, word);
    for (const Mapping& earlier : all)
      if (model::same_name(earlier.type.name, mapping.type.name))
        throw WrongUsage{"The type \"" + mapping.type.name + "\" is named twice", call.command->words};
    all.push_back(std::move(mapping));
  }
  return all;
}

std::shared_ptr<clus::engine::Engine> open_for_dlls() {
  return value_or_failure(clus::engine::Engine::open(clus::config::system_environment()));
}

void tell_author(const std::string& text) { std::fprintf(stderr, "clusctl: %s\n", one_line(text).c_str()); }

}  // namespace

struct HostedDlls::Parts {
  Parts(std::vector<Mapping> its_mappings, std::shared_ptr<clus::engine::Engine> its_engine)
      : mappings(std::move(its_mappings)), engine(std::move(its_engine)) {}

  ~Parts() {
    if (life) (void)model::offer_dlls(engine->model(), {});
  }

  clus::Result<clus::host::Launch> launch(const std::string& type) const {
    for (const Mapping& each : mappings)
      if (model::same_name(each.type.name, type)) return each.launch;
    return clus::cause::keep(model::kNoDll, model::why_without_dll(type));
  }

  clus::Millis settle(const std::string& cluster_id) {
    auto& cache = views[cluster_id];
    if (!cache) cache = engine->views(cluster_id);
    (void)engine->look(*cache);
    const auto view = cache->last();  // a cluster without quorum has an agenda, too
    return view ? view->next_due_ms : 0;
  }

  const std::vector<Mapping> mappings;
  const std::shared_ptr<clus::engine::Engine> engine;
  model::DllOffer offer;
  std::unique_ptr<clus::store::Owners::Hold> sole, life;
  std::map<std::string, std::shared_ptr<model::ViewCache>> views;  // for the supervisor's thread
  std::unique_ptr<clus::supervisor::Supervisor> supervisor;
};

HostedDlls::HostedDlls(const Call& call, const std::vector<std::string>& mappings) {
  if (mappings.empty()) return;
  if (uses_site())
    throw Failure{kFailed, "The configuration names a site, and clusctl hosts resource DLLs only for a state folder",
                  "On a real cluster, run as root on each machine: clusnode allow --resource-dll TYPE=FILE"};
  auto read = read_mappings(call, mappings);
  parts_ = std::make_unique<Parts>(std::move(read), open_for_dlls());
  Parts& parts = *parts_;
  const model::Context context = parts.engine->model();
  clus::store::Owners& owners = parts.engine->setup().owners;

  auto sole = owners.hold(kOnlySupervisor);
  if (sole.error() == clus::Error::ObjectAlreadyExists)
    throw Failure{kFailed, "Another clusctl hosts the resource DLLs of " + parts.engine->config().state_dir,
                  "Stop it, and specify all types in one command."};
  parts.sole = value_or_failure(std::move(sole));
  parts.offer.supervisor = clus::make_guid(context.clock, context.random);
  for (const Mapping& each : parts.mappings) parts.offer.types.push_back(each.type);
  parts.life = value_or_failure(owners.hold(parts.offer.supervisor));
  require_success(model::offer_dlls(context, parts.offer));
  parts.supervisor = std::make_unique<clus::supervisor::Supervisor>(
      context, clus::supervisor::Settings{.launch = [&parts](const std::string& type) { return parts.launch(type); },
                                          .offer = parts.offer,
                                          .settle = [&parts](const std::string& id) { return parts.settle(id); },
                                          .tell = tell_author});
}

HostedDlls::~HostedDlls() = default;

// A cluster that is being created or destroyed is left to its caller.
void HostedDlls::register_types() const {
  if (!parts_) return;
  const model::Context context = parts_->engine->model();
  for (const std::string& id : value_or_failure(model::list_clusters(context))) {
    const clus::Status handed = hand_to_dlls(context, id, parts_->offer, model::MissingTypes::AreRegistered);
    if (handed.error() != clus::Error::InvalidState && handed.error() != clus::Error::RpcServerUnavailable)
      require_success(handed);
  }
}

namespace {

volatile std::sig_atomic_t is_hosting_over = 0;

int host_dlls(const Call& call) {
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, [](int) { is_hosting_over = 1; });
  const HostedDlls dlls(call, call.words);
  dlls.register_types();
  std::printf("Hosting %s. Ctrl+C ends this.\n", one_line(joined(call.words, ", ")).c_str());
  std::fflush(stdout);
  while (is_hosting_over == 0) std::this_thread::sleep_for(std::chrono::milliseconds(100));
  return kDone;
}

int forget_dll(const Call& call) {
  const auto engine = open_for_dlls();
  const std::string id = value_or_failure(engine->find(call.cluster));
  require_success(engine->look(*engine->views(id)));
  require_success(model::forget_dll(engine->model(), id, call.word(0)));
  return kDone;
}

}  // namespace

std::vector<Command> dll_commands() {
  return {
      {"dll host",
       {},
       {{"TYPE=FILE", Count::Several}},
       {},
       "Host resource DLLs until Ctrl+C",
       "Hosts the DLLs for all clusters in the state folder and registers any missing resource types. Only the "
       "specified files are loaded. Afterwards, resources of these types fail whenever no resource host is running; "
       "use \"clusctl dll forget\" to undo this.",
       host_dlls},
      {"dll forget",
       {},
       {{"TYPE"}},
       {},
       "Switch a type from its resource DLL to simulation",
       "Stop \"clusctl dll host\" first. The resources are kept, and those whose desired state is online come online.",
       forget_dll}};
}

}  // namespace clusctl
