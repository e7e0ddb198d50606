#include "faults/words.hpp"

#include <algorithm>

#include "base/cluster_types.hpp"
#include "base/error_names.hpp"
#include "base/text.hpp"
#include "faults/conditions.hpp"

namespace clus::faults {
namespace {

bool is_of_resources(const Fault& fault) { return fault.kind == Kind::Resource || fault.kind == Kind::Type; }

// Returns the noun for a fault's target in messages, or null for a kind that only a newer library version knows.
const char* noun_of(Kind kind) {
  switch (kind) {
    case Kind::Resource:
      return "a resource";
    case Kind::Type:
      return "a resource type";
    case Kind::Interface:
      return "an interface";
    case Kind::Network:
      return "a network";
    case Kind::Phase:
      return "a setup call";
    case Kind::Function:
      return "a function";
  }
  return nullptr;
}

std::string objection_to_creation(const Fault& fault) {
  const auto phase = static_cast<Phase>(fault.phase);
  if (fault.kind == Kind::Phase && fault.name == kCreate &&
      (phase == Phase::CreateIPAddressResources || phase == Phase::CreateNetworkName))
    return {};
  return "The step create is only for the phases CreateIPAddressResources and CreateNetworkName of the call create. "
         "For other resources, target the function CreateClusterResource.";
}

std::string objection_to_return(const Fault& fault) {
  if (fault.kind != Kind::Phase || fault.name != kCreate || static_cast<Phase>(fault.phase) != Phase::NodeUp)
    return "The step return is only for the phase NodeUp of the call create.";
  if (fault.has_outcome() || fault.delay_ms.value_or(0) == 0)
    return "A node that comes up after the return needs a delay, and has no error code.";
  return fault.nodes.empty() ? "Name the nodes that come up after the return. They must be a minority." : "";
}

std::string objection_to_subject(const Fault& fault) {
  if (!noun_of(fault.kind)) return "There are no faults of this kind.";
  const std::string noun = noun_of(fault.kind);
  if (fault.name.empty()) return "The fault needs the name of " + noun + ".";
  if (has_unseen(fault.name)) return '"' + printable(fault.name) + "\" cannot be the name of " + noun + ".";
  if (fault.step == Step::Create) return objection_to_creation(fault);
  if (fault.step == Step::Return) return objection_to_return(fault);
  if (!is_of_resources(fault) && fault.step != Step::None)
    return "Only resources have a start, a stop, a terminate and a health check; " + noun + " has none.";
  if (is_of_resources(fault) && (fault.step < Step::Start || fault.step > Step::Path))
    return "A fault of " + noun + " needs a step: start, stop, terminate, health, migrate, lock or path.";
  if (fault.kind != Kind::Phase) return fault.phase == 0 ? "" : "Only setup calls have phases; " + noun + " has none.";
  if (fault.name != kCreate && fault.name != kAdd && fault.name != kEvict && fault.name != kDestroy)
    return '"' + fault.name + "\" is not a setup call. The calls are create, add, evict and destroy.";
  return fault.phase == 0 ? "A fault of a setup call needs a phase." : "";
}

std::string objection_to_link(const Fault& fault) {
  const std::string start = fault.kind == Kind::Network ? "A network" : "An interface";
  const std::string is_down = start + " is down until its fault is cleared. ";
  if (fault.status != Error::None) return is_down + "It has no error code.";
  if (fault.hangs) return is_down + "It cannot hang.";
  if (fault.delay_ms) return is_down + "It has no delay.";
  if (fault.times != kAlways) return is_down + "It has no count.";
  return fault.kind == Kind::Interface && !fault.nodes.empty()
             ? "An interface belongs to one node, so its fault names none."
             : "";
}

std::string objection_to_lock(const Fault& fault) {
  if (!fault.has_outcome() && !fault.delay_ms && fault.times == kAlways && fault.nodes.empty()) return {};
  return "A resource is locked until its fault is cleared. A lock has no error code, hang, delay, count or nodes.";
}

std::string objection_to_path(const Fault& fault) {
  if (!fault.has_outcome() && !fault.delay_ms && fault.times == kAlways) return {};
  return "A path is lost until its fault is cleared. It has no error code, hang, delay or count.";
}

std::string objection_to_effect(const Fault& fault) {
  if (fault.step == Step::Path) return objection_to_path(fault);
  if (fault.step == Step::Lock) return objection_to_lock(fault);
  if (fault.step == Step::Migrate && (fault.hangs || fault.delay_ms))
    return "A live migration can only fail. To slow a move down, delay the stop or the start.";
  if (fault.hangs && !is_of_resources(fault)) return "Only resources can hang. Inject a long delay instead.";
  if (fault.hangs && fault.status != Error::None) return "A hang never returns, so it has no error code.";
  if (fault.hangs && fault.delay_ms) return "A hang never returns, so it has no delay.";
  const Millis delay_ms = fault.delay_ms.value_or(0);
  if (delay_ms < 0 || delay_ms > kLongestDelay_ms)
    return "A delay is from 0 to " + std::to_string(kLongestDelay_ms) + " ms, which is an hour.";
  if (fault.status == Error::IoPending && fault.kind != Kind::Function)
    return "ERROR_IO_PENDING is not a failure: it means that the operation is pending. Inject a delay instead.";
  if (fault.status == Error::Unavailable)
    return "This code is reserved for the library. Callers see it as RPC_S_SERVER_UNAVAILABLE.";
  const bool replaces_a_time = fault.delay_ms && (fault.step == Step::Start || fault.step == Step::Stop);
  if (!fault.has_outcome() && delay_ms == 0 && !replaces_a_time)
    return "The fault would do nothing. It needs an error code other than 0, or a delay.";
  return {};
}

std::string objection_to_nodes(const Fault& fault) {
  const std::vector<std::string>& nodes = fault.nodes;
  if (nodes.size() > kMostNodesOfAFault)
    return "A fault names at most " + std::to_string(kMostNodesOfAFault) + " nodes. Without nodes, it applies to all.";
  for (auto node = nodes.begin(); node != nodes.end(); ++node) {
    if (node->empty() || has_unseen(*node)) return '"' + printable(*node) + "\" cannot be the name of a node.";
    const auto is_it = [&](const std::string& each) { return same_folded(first_label(each), first_label(*node)); };
    if (std::any_of(nodes.begin(), node, is_it)) return "The node " + *node + " is named twice.";
  }
  return {};
}

std::string objection_to_conditions(const Fault& fault) {
  const Conditions conditions = conditions_of(fault);
  if (has_unseen(conditions.program) || has_unseen(conditions.object))
    return "The name of a program or an object cannot have control characters.";
  if (conditions.program.find_first_of("/\\") != std::string::npos)
    return "Name the program by its file name, without a folder.";
  const bool takes_code = fault.name.find("Control") != std::string::npos && fault.name != kStopFunction;
  if (conditions.code != 0 && !takes_code) return fault.name + " takes no control code.";
  if (fault.loses_reply && fault.kind != Kind::Function) return "Only a function can lose its reply.";
  if (fault.loses_reply && !takes_code && !changes_cluster(fault.name))
    return fault.name + " changes nothing, so a lost reply equals an error. Inject RPC_S_CALL_FAILED instead.";
  return {};
}

std::string subject_in_words(const Fault& fault, PhaseNamer name_of_phase) {
  std::string quoted = '"' + fault.name + '"';
  switch (fault.kind) {
    case Kind::Resource:
      return "resource " + quoted;
    case Kind::Type:
      return "every resource of type " + quoted;
    case Kind::Interface:
      return "interface " + quoted;
    case Kind::Network:
      return "network " + quoted;
    case Kind::Phase: {
      const char* const name = name_of_phase ? name_of_phase(fault.phase) : nullptr;
      return "phase " + (name ? std::string(name) : std::to_string(fault.phase)) + " of " + fault.name;
    }
    case Kind::Function:
      return fault.name;
  }
  return quoted;
}

std::string effect_in_words(const Fault& fault) {
  if (takes_down(fault.kind)) return "is down";
  if (fault.step == Step::Lock) return "is locked";
  if (fault.step == Step::Path) return "has no path";
  if (fault.hangs) return "hangs";
  const std::string time = std::to_string(fault.delay_ms.value_or(0)) + " ms";
  if (fault.status == Error::None) return (is_of_resources(fault) ? "takes " : "is delayed by ") + time;
  return (fault.loses_reply ? "takes effect but fails with " : "fails with ") + error_in_words(fault.status) +
         (fault.delay_ms ? " after " + time : "");
}

std::string conditions_in_words(const Conditions& conditions) {
  std::string text;
  if (!conditions.object.empty()) text += ", for \"" + conditions.object + '"';
  if (conditions.code != 0) text += ", with control code " + std::to_string(conditions.code);
  if (!conditions.program.empty()) text += ", in program " + conditions.program;
  if (conditions.nth > 1) text += ", from call " + std::to_string(conditions.nth);
  return text;
}

const char* step_in_words(Step step) {
  switch (step) {
    case Step::Start:
      return " at its start";
    case Step::Stop:
      return " at its stop";
    case Step::Terminate:
      return " when it is terminated";
    case Step::Health:
      return " at its health check";
    case Step::Migrate:
      return " at its live migration";
    case Step::Create:
      return " before its resource is created";
    case Step::Return:
      return " after the call returns";
    case Step::Lock:
    case Step::Path:
    case Step::None:
      break;
  }
  return "";
}

template <class Value, std::size_t N>
std::string word_among(const Word<Value> (&words)[N], Value value) {
  for (const Word<Value>& each : words)
    if (each.value == value) return each.word;
  return {};
}

template <class Value, std::size_t N>
Value value_among(const Word<Value> (&words)[N], std::string_view word) {
  for (const Word<Value>& each : words)
    if (same_folded(each.word, word)) return each.value;
  return {};
}

}  // namespace

std::string word_of(Kind kind) { return word_among(kKindWords, kind); }
std::string word_of(Step step) { return word_among(kStepWords, step); }
Kind kind_called(std::string_view word) { return value_among(kKindWords, word); }
Step step_called(std::string_view word) { return value_among(kStepWords, word); }

void fill_defaults(Fault& fault) {
  if (is_of_resources(fault) && fault.step == Step::None) fault.step = Step::Start;
  if (conditions_of(fault).nth != 0 && fault.times == kAlways) fault.times = 1;
  if (fault.loses_reply && fault.status == Error::None) fault.status = from_win32(kLostReplyCode);
  if (is_state(fault) || fault.has_outcome() || fault.delay_ms) return;
  fault.status = fault.kind == Kind::Function ? Error::RpcServerUnavailable : Error::GenFailure;
}

std::string objection_to(const Fault& fault) {
  std::string why = objection_to_subject(fault);
  if (why.empty()) why = takes_down(fault.kind) ? objection_to_link(fault) : objection_to_effect(fault);
  if (why.empty()) why = objection_to_nodes(fault);
  if (why.empty()) why = objection_to_conditions(fault);
  return why;
}

std::string describe(const Fault& fault, PhaseNamer name_of_phase) {
  if (!noun_of(fault.kind))
    return subject_in_words(fault, name_of_phase) + " has a fault that requires a later version";
  std::string text = subject_in_words(fault, name_of_phase) + ' ' + effect_in_words(fault) + step_in_words(fault.step);
  text += conditions_in_words(conditions_of(fault));
  for (std::size_t i = 0; i < fault.nodes.size(); ++i)
    text += (i == 0 ? ", on " : i + 1 == fault.nodes.size() ? " and " : ", ") + fault.nodes[i];
  if (fault.times != kAlways)
    text += ", " + std::to_string(fault.times) + (fault.times == 1 ? " more time" : " more times");
  if (conditions_of(fault).is_exact) text += " (exact name)";
  return text;
}

}  // namespace clus::faults
