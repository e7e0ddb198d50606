#include "cim/wql/query.hpp"

#include <algorithm>

#include "cim/metadata.hpp"
#include "cim/wql/path.hpp"

namespace clus::cim {
namespace {

Texts take_columns(Scanner& scanner) {
  Texts columns;
  do {
    columns.push_back(scanner.take("*") ? "*" : scanner.word("* or a member"));
  } while (scanner.take(","));
  scanner.expect("FROM");
  return columns;
}

// Converts a SELECT's column names to property indexes, and adds the keys. Returns nullopt for *. System properties
// such as __PATH are skipped, because every result has them.
std::optional<std::set<std::size_t>> columns_of(const Class& type, const Texts& names) {
  std::set<std::size_t> columns;
  while (columns.size() < type.keys().size()) columns.insert(columns.size());
  for (const std::string& name : names)
    if (name != "*" && !system_class()->find(name)) columns.insert(type.index_of(name));
  return std::ranges::count(names, "*") > 0 ? std::nullopt : std::optional(columns);
}

// Builds the Selection for a column list. Selecting __PATH or __RELPATH counts as selecting all keys.
Selection selection_of(const ClassPtr& type, const Texts& names) {
  Selection selection{type, columns_of(*type, names)};
  const auto is_named = [&](std::string_view name) {
    return std::ranges::any_of(names, [&](const std::string& each) { return same_name(each, name); });
  };
  if (!selection.columns || is_named("__PATH") || is_named("__RELPATH")) return selection;
  for (std::size_t i = 0; i < type->keys().size(); ++i)
    if (!is_named(type->members[i].name)) selection.unnamed_keys.insert(i);
  return selection;
}

Condition take_where(Scanner& scanner, const Class& type) {
  if (scanner.take("WHERE")) return parse_condition(scanner, type);
  scanner.expect_end("WHERE");
  return {};
}

SchemaQuery take_schema_query(Scanner& scanner) {
  Class meta{"meta_class", system_class()->members};
  meta.members.push_back({"__THIS", {Scalar::Object}});
  return {[condition = take_where(scanner, meta)](const ClassPtr& type) {
    std::vector<Value> values = system_properties(describe(type)).values;
    values.emplace_back(share(describe(type)));
    return condition.holds([&](std::size_t index) { return values[index]; });
  }};
}

void take_clause(Scanner& scanner, Traversal& query, Dialect dialect) {
  const auto take_name = [&](const char* keyword, std::string& name) {
    if (!name.empty() || !scanner.take(keyword)) return false;
    scanner.expect("=");
    name = scanner.word("a name");
    return true;
  };
  if (!query.keys_only && scanner.take("KeysOnly")) {
    query.keys_only = true;
    return;
  }
  if (take_name("Role", query.role) ||
      take_name("ResultClass", query.wants_references ? query.association : query.result_class))
    return;
  if (!query.wants_references &&
      (take_name("AssocClass", query.association) || take_name("ResultRole", query.result_role)))
    return;
  for (const char* each : {"ClassDefsOnly", "SchemaOnly", "RequiredQualifier", "RequiredAssocQualifier"})
    if (dialect == Dialect::Full && scanner.take(each)) throw not_supported(each);
  throw scanner.expected(
      std::string(query.wants_references ? "ResultClass, Role" : "AssocClass, ResultClass, Role, ResultRole") +
      " or KeysOnly, each once and without AND,");
}

Traversal take_traversal(Scanner& scanner, bool wants_references, Dialect dialect) {
  scanner.expect("OF");
  scanner.expect("{");
  Traversal query{.start = take_instance_path(scanner), .wants_references = wants_references};
  scanner.expect("}");
  for (bool has_clause = scanner.take("WHERE"); has_clause; has_clause = !scanner.at_end())
    take_clause(scanner, query, dialect);
  scanner.expect_end("WHERE");
  return query;
}

std::chrono::milliseconds take_interval(Scanner& scanner) {
  scanner.expect("WITHIN");
  const Value given = scanner.constant();
  const auto seconds =
      std::holds_alternative<std::string>(given) ? read_number(std::get<std::string>(given)) : std::nullopt;
  if (!seconds || *seconds < 0.001L || *seconds > 1'000'000)
    throw invalid_query("WITHIN takes 0.001 to 1000000 seconds.");
  return std::chrono::milliseconds(static_cast<int>(*seconds * 1000));
}

}  // namespace

Query parse_query(std::string_view text, Dialect dialect) {
  Scanner scanner(text);
  const bool is_full = dialect == Dialect::Full;
  if (scanner.take("ASSOCIATORS")) return take_traversal(scanner, false, dialect);
  if (is_full && scanner.take("REFERENCES")) return take_traversal(scanner, true, dialect);
  if (!scanner.take("SELECT"))
    throw scanner.expected(is_full ? "SELECT, ASSOCIATORS OF or REFERENCES OF" : "SELECT or ASSOCIATORS OF");
  const Texts columns = take_columns(scanner);
  if (is_full && scanner.take("meta_class")) return take_schema_query(scanner);
  Selection selection = select(scanner.word("a class"), columns);
  selection.condition = take_where(scanner, *selection.type);
  selection.text = text;
  return selection;
}

Selection select(std::string_view class_name, const Texts& columns, std::string_view filter) {
  Selection selection = selection_of(class_named(class_name), columns);
  if (Scanner scanner(filter); !scanner.at_end()) selection.condition = parse_condition(scanner, *selection.type);
  return selection;
}

std::string selected_class(std::string_view text) try {
  Scanner scanner(text);
  scanner.expect("SELECT");
  take_columns(scanner);
  return scanner.word("a class");
} catch (const Failure&) {
  return {};
}

Selection parse_selection(std::string_view text, const ClassPtr& type) {
  Scanner scanner(text);
  scanner.expect("SELECT");
  Selection selection = selection_of(type, take_columns(scanner));
  scanner.expect(type->name);
  selection.condition = take_where(scanner, *type);
  return selection;
}

// Returns a query for the direct subclasses of `name`, or with `is_deep` for all its descendants. An empty name selects
// all classes, because the abstract top-level classes have no definitions here.
SchemaQuery subclasses_of(const std::string& name, bool is_deep) {
  if (!name.empty()) require_class(name);
  return {[name, is_deep](const ClassPtr& type) {
    if (name.empty()) return true;
    return type->is_a(name) && !same_name(type->name, name) && (is_deep || same_name(type->ancestors[0], name));
  }};
}

void require_wql(std::string_view language) {
  if (!same_name(language, "WQL"))
    throw Failure(Code::InvalidQueryType, "The query language is WQL, not " + excerpt(language) + '.');
}

ClassPtr event_class(std::string_view name) {
  Class type{"__InstanceOperationEvent",
             {{"TargetInstance", {Scalar::Object}}, {"TIME_CREATED", {Scalar::Uint64}}},
             {"__Event", "__IndicationRelated", "__SystemClass"}};
  for (const char* each : {kCreationEvent, kDeletionEvent, kModificationEvent})
    if (same_name(name, each)) type.ancestors.insert(type.ancestors.begin(), std::exchange(type.name, each));
  if (!same_name(name, type.name)) throw not_supported("The event class " + excerpt(name));
  if (type.name == kModificationEvent) type.members.push_back({"PreviousInstance", {Scalar::Object}});
  return make_class(std::move(type));
}

EventQuery parse_event_query(std::string_view text) {
  Scanner scanner(text);
  scanner.expect("SELECT");
  const Texts columns = take_columns(scanner);
  EventQuery query{event_class(scanner.word("a class")), take_interval(scanner)};
  columns_of(*query.type, columns);
  query.condition = take_where(scanner, *query.type);
  for (const ClassPtr& type : all_classes())
    if (std::ranges::any_of(query.condition.classes, [&](const std::string& name) { return type->is_a(name); }))
      query.watched.push_back(type);
  for (const std::string& name : query.condition.classes)
    if (query.watched.empty() && is_computer_class(name)) throw not_supported("An event query for " + name);
  if (query.watched.empty()) throw invalid_query("An event query needs TargetInstance ISA and a class.");
  for (const std::string& name : query.condition.inner_members)
    if (std::ranges::none_of(query.watched, [&](const ClassPtr& type) { return type->find(name).has_value(); }))
      query.watched[0]->index_of(name);
  return query;
}

}  // namespace clus::cim
