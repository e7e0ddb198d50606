#include "preflight.hpp"

#include <cstdlib>
#include <filesystem>

#include "../session.hpp"
#include "../text.hpp"
#include "settings.hpp"

namespace clusctl::file {
namespace {

using Variable = std::optional<std::string>;

#if defined(_WIN32)
Variable variable(const char* name) {
  Wide value(32'768, 0);  // the longest
  if (GetEnvironmentVariableW(wide(name).c_str(), value.data(), static_cast<DWORD>(value.size())) == 0)
    return std::nullopt;
  return narrow(value.c_str());
}

void put_variable(const char* name, const Variable& value) {
  SetEnvironmentVariableW(wide(name).c_str(), value ? wide(*value).c_str() : nullptr);
}
#else
Variable variable(const char* name) {
  const char* value = std::getenv(name);
  return value ? Variable(value) : std::nullopt;
}

void put_variable(const char* name, const Variable& value) {
  if (value)
    setenv(name, value->c_str(), 1);
  else
    unsetenv(name);
}
#endif

auto variables_as_they_are() {
  std::vector<std::pair<const char*, Variable>> variables;
  for (const char* name : {"CLUSAPI_STATE_DIR", "CLUSAPI_CONFIG", "CLUSAPI_LOG", "CLUSAPI_INSTANT", "CLUSAPI_STRICT"})
    variables.emplace_back(name, variable(name));
  return variables;
}

}  // namespace

Preflight::Preflight() : variables_(variables_as_they_are()), is_strict_(is_strict()) {
  if (is_strict_) put_variable("CLUSAPI_STRICT", "1");
  for (const char* name : {"CLUSAPI_CONFIG", "CLUSAPI_LOG"}) put_variable(name, std::nullopt);
  put_variable("CLUSAPI_INSTANT", "1");
}

void Preflight::require_in_effect() const {
  const auto path_of = [](const std::string& utf8) { return std::u8string(utf8.begin(), utf8.end()); };
  std::error_code unknown;
  if (!std::filesystem::equivalent(path_of(Session().request("store folder").at("folder")), path_of(folder()), unknown))
    throw Failure{kFailed, "The file cannot be tried on a copy, because the library keeps its state open.", {}};
}

Preflight::~Preflight() {
  for (const auto& [name, value] : variables_) put_variable(name, value);
}

}  // namespace clusctl::file
