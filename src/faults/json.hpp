#pragma once
// Converts injected faults to and from the JSON of the test interface and of `clusctl fault list --json`. Code that
// includes this header must link deps::json.
#include <nlohmann/json.hpp>

#include "faults/conditions.hpp"
#include "faults/words.hpp"

namespace clus::faults {

inline nlohmann::ordered_json json_of_fault(const Fault& fault, PhaseNamer name_of_phase = nullptr) {
  using Json = nlohmann::ordered_json;
  const auto null_unless = [](bool is_set, Json value) { return is_set ? std::move(value) : Json(); };
  Json json = {{"number", fault.number},
               {"kind", word_of(fault.kind)},
               {"name", fault.name},
               {"at", null_unless(fault.step != Step::None, word_of(fault.step))},
               {"phase", null_unless(fault.phase != 0, fault.phase)},
               {"error", null_unless(fault.status != Error::None, to_win32(fault.status))},
               {"hang", fault.hangs},
               {"delayMs", null_unless(fault.delay_ms.has_value(), fault.delay_ms.value_or(0))},
               {"times", null_unless(fault.times != kAlways, fault.times)},
               {"nodes", fault.nodes},
               {"description", describe(fault, name_of_phase)}};
  const Conditions conditions = conditions_of(fault);
  if (!conditions.program.empty()) json["program"] = conditions.program;
  if (!conditions.object.empty()) json["object"] = conditions.object;
  if (conditions.code != 0) json["code"] = conditions.code;
  if (conditions.nth != 0) json["nth"] = conditions.nth;
  if (conditions.is_exact) json["exact"] = true;
  if (fault.loses_reply) json["lostReply"] = true;
  return json;
}

// Parses a fault from JSON. Null and missing members keep their defaults. Throws if a member has the wrong type.
inline Fault fault_of_json(const nlohmann::ordered_json& json) {
  const auto has = [&](const char* name) { return json.contains(name) && !json.at(name).is_null(); };
  Fault fault;
  if (has("number")) json.at("number").get_to(fault.number);
  if (has("kind")) fault.kind = kind_called(json.at("kind").get<std::string>());
  if (has("name")) json.at("name").get_to(fault.name);
  if (has("at")) fault.step = step_called(json.at("at").get<std::string>());
  if (has("phase")) json.at("phase").get_to(fault.phase);
  if (has("error")) fault.status = from_win32(json.at("error").get<std::uint32_t>());
  if (has("hang")) json.at("hang").get_to(fault.hangs);
  if (has("lostReply")) json.at("lostReply").get_to(fault.loses_reply);
  if (has("delayMs")) fault.delay_ms = json.at("delayMs").get<Millis>();
  if (has("times")) json.at("times").get_to(fault.times);
  if (has("nodes")) json.at("nodes").get_to(fault.nodes);
  Conditions conditions;
  if (has("program")) json.at("program").get_to(conditions.program);
  if (has("object")) json.at("object").get_to(conditions.object);
  if (has("code")) json.at("code").get_to(conditions.code);
  if (has("nth")) json.at("nth").get_to(conditions.nth);
  if (has("exact")) json.at("exact").get_to(conditions.is_exact);
  set_conditions(fault, conditions);
  return fault;
}

}  // namespace clus::faults
