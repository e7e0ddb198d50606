#include "api/edge/kept_engine.hpp"

#if defined(_WIN32)
#include <windows.h>

#include <utility>
#include <vector>

#include "base/windows_path.hpp"
#include "engine/computer_name.hpp"
#endif

namespace clus::api {

#if defined(_WIN32)

namespace {

using EngineInputs = std::vector<std::optional<std::string>>;

struct KeptEngine {
  EngineInputs inputs;
  std::shared_ptr<engine::Engine> engine;
};

constinit KeptEngine* kept_engine = nullptr;  // a raw pointer, so that no destructor runs at process exit
constinit int openings_before_keeping = 100;

bool has_inherited_folder_under_wine() {
  if (!GetProcAddress(GetModuleHandleW(L"ntdll.dll"), "wine_get_version")) return false;
  const HMODULE hooks = GetModuleHandleW(L"clusapi_preload.dll");
  const FARPROC ask = hooks ? GetProcAddress(hooks, "ClusapiHasInheritedFolder") : nullptr;
  return ask && reinterpret_cast<BOOL (*)()>(reinterpret_cast<void (*)()>(ask))();
}

// Returns the file ID of a path, followed by the contents if the path is a file.
std::optional<std::string> fingerprint_of(const std::optional<std::string>& path) {
  if (!path) return {};
  const HANDLE opened =
      CreateFileW(long_path(*path).c_str(), GENERIC_READ, FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                  nullptr, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr);
  if (opened == INVALID_HANDLE_VALUE) return {};
  const std::unique_ptr<void, decltype(&CloseHandle)> file(opened, CloseHandle);
  BY_HANDLE_FILE_INFORMATION facts{};
  GetFileInformationByHandle(opened, &facts);
  std::string text = std::to_string(facts.nFileIndexHigh) + ' ' + std::to_string(facts.nFileIndexLow) + ' ';
  if ((facts.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY) != 0) return text;
  char block[4096];
  for (DWORD cb = 0; ReadFile(opened, block, sizeof block, &cb, nullptr) && cb > 0;) text.append(block, cb);
  return text;
}

// Returns the settings that a new engine would depend on, or nothing if the engine must not be cached.
std::optional<EngineInputs> inputs_of(const config::Environment& environment) {
  // A structured binding, so that adding a member to Environment breaks the build until the member is handled here.
  // `library` and `is_node` are irrelevant when `folder` is set.
  const auto& [file, folder, default_folder, console, machine_root, instant, home, release, strict, library, is_node] =
      environment;
  if (!folder || !has_inherited_folder_under_wine()) return {};
  // Only test that the database exists: opening it would leak a descriptor in wineserver.
  if (GetFileAttributesW(long_path(*folder + "/cluster.db").c_str()) == INVALID_FILE_ATTRIBUTES) return {};
  const auto configuration = fingerprint_of(file);
  if (file && !configuration) return {};
  return EngineInputs{
      configuration, fingerprint_of(folder), default_folder, console, machine_root, instant, home, release, strict};
}

}  // namespace

Result<std::shared_ptr<engine::Engine>> open_or_reuse_engine(engine::Engine::Storage storage) {
  const config::Environment environment = config::system_environment();
  auto inputs = storage == engine::Engine::Storage::AsConfigured ? inputs_of(environment) : std::nullopt;
  if (kept_engine && inputs == kept_engine->inputs) return kept_engine->engine;
  drop_kept_engine();
  auto opened = engine::Engine::open(environment, storage);
  if (!opened || !inputs || (*opened)->config().engine != config::Engine::Embedded) return opened;
  if (openings_before_keeping == 0 || engine::has_chosen_computer_name())
    kept_engine = new KeptEngine{*std::move(inputs), *opened};
  else
    --openings_before_keeping;
  return opened;
}

void drop_kept_engine() { delete std::exchange(kept_engine, nullptr); }

#else

Result<std::shared_ptr<engine::Engine>> open_or_reuse_engine(engine::Engine::Storage storage) {
  return engine::Engine::open(config::system_environment(), storage);
}

void drop_kept_engine() {}

#endif

}  // namespace clus::api
