#include "runner/permissions/json_file.hpp"

#include "base/cause.hpp"
#include "base/text.hpp"
#include "config/json_reader.hpp"

namespace clus::runner {
namespace {

struct WithoutLines {
  nlohmann::json operator()(const auto& plain) const { return plain; }
  nlohmann::json operator()(const config::JsonNumber& number) const { return nlohmann::json::parse(number.text); }

  nlohmann::json operator()(const config::JsonArray& elements) const {
    auto array = nlohmann::json::array();
    for (const config::JsonValue& each : elements) array.push_back(std::visit(*this, each.data));
    return array;
  }

  nlohmann::json operator()(const config::JsonObject& members) const {
    auto object = nlohmann::json::object();
    for (const config::JsonMember& each : members) object[each.key] = std::visit(*this, each.value.data);
    return object;
  }
};

}  // namespace

Result<nlohmann::json> parse_json_file(std::string_view bytes) {
  if (bytes.size() > kMostJsonFileBytes) return cause::keep(Error::BadConfiguration, "It is larger than 1 MiB.");
  const auto read = config::read_json(bytes);
  if (const auto* const top = std::get_if<config::JsonValue>(&read)) return std::visit(WithoutLines(), top->data);
  const auto& [line, path, what] = std::get<config::JsonFault>(read);
  const std::string subject = path.empty() ? "the file" : printable(path);
  const std::string without_quotation = what.substr(0, what.find(':'));
  return cause::keep(Error::BadConfiguration,
                     "On line " + std::to_string(line) + ", " + subject + ' ' + without_quotation + '.');
}

}  // namespace clus::runner
