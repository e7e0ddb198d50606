#pragma once
// Parses WQL statements. The functions throw a Failure.
//
// Parsing needs no cluster, so it checks names against the newest Windows release; the engine checks them again for the
// cluster's release. A parsed query owns its data, so it can be parsed on one thread and run later on another.
#include <chrono>

#include "cim/wql/condition.hpp"

namespace clus::cim {

// A SELECT statement for the instances of one class.
struct Selection {
  ClassPtr type{};
  std::optional<std::set<std::size_t>> columns{};  // indexes of the selected properties and all keys; nullopt for *
  Condition condition{};
  std::set<std::size_t> unnamed_keys{};  // indexes of the key properties that the SELECT list omits
  std::string text{};                    // the WQL source; empty if the query was built without one
};

// An ASSOCIATORS OF or REFERENCES OF statement. The strings hold its WHERE filters; an empty string matches anything.
struct Traversal {
  Instance start{};
  std::string association{}, result_class{}, role{}, result_role{};
  bool keys_only = false;
  bool wants_references = false;
};

// A query for class definitions, such as SELECT * FROM meta_class.
struct SchemaQuery {
  std::function<bool(const ClassPtr&)> selects;
};

using Query = std::variant<Selection, Traversal, SchemaQuery>;

// The WQL subset to accept. Module is for the PowerShell module, which has no REFERENCES OF and no schema queries.
enum class Dialect { Full, Module };

Query parse_query(std::string_view text, Dialect dialect = Dialect::Full);
Selection select(std::string_view class_name, const Texts& columns = {"*"}, std::string_view filter = {});
// Returns the class name after FROM, even if the class is unknown. Returns "" if `text` is not a SELECT statement.
std::string selected_class(std::string_view text);
// Parses a SELECT statement, but resolves property names in `type`, which may extend the class after FROM.
Selection parse_selection(std::string_view text, const ClassPtr& type);
SchemaQuery subclasses_of(const std::string& name, bool is_deep);
void require_wql(std::string_view language);

inline constexpr char kCreationEvent[] = "__InstanceCreationEvent", kDeletionEvent[] = "__InstanceDeletionEvent",
                      kModificationEvent[] = "__InstanceModificationEvent";

ClassPtr event_class(std::string_view name);

struct EventQuery {
  ClassPtr type{};
  std::chrono::milliseconds interval{};
  Condition condition{};
  std::vector<ClassPtr> watched{};
};

EventQuery parse_event_query(std::string_view text);

}  // namespace clus::cim
