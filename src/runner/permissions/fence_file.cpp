#include "runner/permissions/fence_file.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "runner/permissions/rules_file.hpp"

namespace clus::runner {
namespace {

void require_of_fence_file(bool holds, const std::string& rule) {
  if (!holds) throw std::invalid_argument(rule);
}

bool is_fence_word(const std::string& name) {
  return !name.empty() && std::ranges::all_of(name, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-' || c == '.';
  });
}

// Each option becomes a line of the agent's input. Older agents call the action "option".
FenceDevice fence_device_in(const std::string& machine, const nlohmann::json& entry) {
  const std::string subject = "The entry of " + printable(machine);
  require_of_fence_file(entry.is_object() && entry.size() == 2 && entry.value("agent", nlohmann::json()).is_string() &&
                            entry.value("options", nlohmann::json()).is_object(),
                        subject + R"( must have a string "agent", an object "options", and nothing else.)");
  FenceDevice device{entry.at("agent").get<std::string>()};
  for (const auto& [name, value] : entry.at("options").items()) {
    require_of_fence_file(is_fence_word(name), subject + " has an option whose name is not a single word.");
    require_of_fence_file(name != "action" && name != "option", subject + " must not set the action.");
    const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
    require_of_fence_file(
        value.is_primitive() && !value.is_null() && std::ranges::none_of(text, [](unsigned char c) { return c < ' '; }),
        subject + " needs one line of text, a number or a Boolean for the option " + name + ".");
    device.options[name] = text;
  }
  return device;
}

FenceDevices fence_devices_in(const nlohmann::json& all) {
  require_of_fence_file(all.is_object(), "It must be an object with an entry for each machine.");
  FenceDevices devices;
  for (const auto& item : all.items()) {
    const std::string& machine = item.key();
    const auto is_same = [&](const auto& other) { return same_folded(other.first, machine); };
    require_of_fence_file(!machine.empty() && printable(machine) == machine && std::ranges::none_of(devices, is_same),
                          "Each entry must have the name of another machine.");
    devices[machine] = fence_device_in(machine, item.value());
  }
  return devices;
}

}  // namespace

Result<FenceDevices> read_fence_file(const std::filesystem::path& file) {
  using std::filesystem::perms;
  const auto text = read_rules_text(file);
  if (text.error() == Error::FileNotFound) return FenceDevices();
  if (!text) return text.error();
  if (std::error_code gone; (status(file, gone).permissions() & (perms::group_all | perms::others_all)) != perms::none)
    return cause::keep(Error::AccessDenied, "Only root may have access to its file. Run: chmod 600 " + file.string());
  const auto refuse = [&](const std::string& why) {
    return cause::keep(Error::BadConfiguration, file.string() + " is not valid. " + why);
  };
  try {
    return fence_devices_in(nlohmann::json::parse(*text, nullptr, true, true));
  } catch (const nlohmann::json::parse_error& error) {
    return refuse("It has a JSON syntax error at byte " + std::to_string(error.byte) + ".");
  } catch (const nlohmann::json::exception&) {
    return refuse("It has a number that is too large.");
  } catch (const std::invalid_argument& error) {
    return refuse(error.what());
  }
}

}  // namespace clus::runner
