#pragma once
// The statements of WQL. Functions throw a Failure.
//
// Parsing is pure and needs no cluster, so it checks names against the newest release. The engine checks them again for
// the release of the cluster. A parsed query owns its data: a front end can parse it on the client's thread, and run it
// later on another.
#include <chrono>

#include "cim/wql/condition.hpp"

namespace clus::cim {

struct Selection {
  ClassPtr type{};
  std::optional<std::set<std::size_t>> columns{};  // with the keys; nothing: all
  Condition condition{};
  std::set<std::size_t> unnamed_keys{};  // columns that the query has not asked for
  std::string text{};                    // empty: it was not parsed
};

// ASSOCIATORS OF and REFERENCES OF. An empty name restricts nothing.
struct Traversal {
  Instance start{};
  std::string association{}, result_class{}, role{}, result_role{};
  bool keys_only = false;
  bool wants_references = false;
};

// SELECT * FROM meta_class.
struct SchemaQuery {
  std::function<bool(const ClassPtr&)> selects;
};

using Query = std::variant<Selection, Traversal, SchemaQuery>;

// The PowerShell module has no REFERENCES OF and no schema queries.
enum class Dialect { Full, Module };

Query parse_query(std::string_view text, Dialect dialect = Dialect::Full);
Selection select(std::string_view class_name, const Texts& columns = {"*"}, std::string_view filter = {});
// Returns the class that a SELECT statement names, which need not be ours. Empty: it is another text.
std::string selected_class(std::string_view text);
// Reads such a statement for another form of its class.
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
