#include "cim/wql/condition.hpp"

#include <algorithm>
#include <compare>

#include "base/text.hpp"
#include "cim/metadata.hpp"
#include "cim/wql/like_pattern.hpp"
#include "cim/wql/path.hpp"

namespace clus::cim {
namespace {

constexpr int kDeepestNesting = 100;
constexpr std::size_t kLongestConstant = 4096;  // longest WQL literal in bytes; bounds the cost of comparisons

struct Comparison {
  const char* sign;
  bool if_less, if_equal, if_greater;

  bool asks_order() const { return if_less != if_greater; }
  bool holds(std::partial_ordering order) const {
    return order < 0 ? if_less : order == 0 ? if_equal : order > 0 ? if_greater : if_less && if_greater;
  }
};

constexpr Comparison kEqual{"=", false, true, false}, kUnequal{"<>", true, false, true};

// WQL's comparison operators. The first match wins, so "<=" and "<>" must precede "<", and ">=" must precede ">".
constexpr Comparison kComparisons[] = {
    kUnequal, {"!=", true, false, true}, {"<=", true, true, false}, {">=", false, true, true},
    kEqual,   {"<", true, false, false}, {">", false, false, true}};

std::optional<long double> as_number(const Value& value) {
  if (const auto* number = std::get_if<std::uint64_t>(&value)) return static_cast<long double>(*number);
  if (const auto* number = std::get_if<std::int64_t>(&value)) return static_cast<long double>(*number);
  if (const auto* truth = std::get_if<bool>(&value)) return *truth ? 1 : 0;
  if (const auto* text = std::get_if<std::string>(&value)) return read_number(*text);
  return std::nullopt;
}

// Compares two strings ignoring case, and other values as numbers if possible. Null equals only null, and is neither
// less nor greater than any value.
std::partial_ordering order_of(const Value& value, const Value& other) {
  const auto *const text = std::get_if<std::string>(&value), *const other_text = std::get_if<std::string>(&other);
  if (text && other_text) return fold_case(*text) <=> fold_case(*other_text);
  if (const auto a = as_number(value), b = as_number(other); a && b) return *a <=> *b;
  return same_value(value, other) ? std::partial_ordering::equivalent : std::partial_ordering::unordered;
}

// A property that a WHERE clause reads. For PrivateProperties.Address, `index` selects the embedded object
// PrivateProperties, and `inner` holds "Address".
struct Operand {
  std::size_t index = 0;
  Texts inner{};
  ClassPtr system_of{};  // the queried class, if the property is a system property such as __CLASS; otherwise null

  Value read(const MemberReader& reader) const {
    if (system_of) {
      Instance keys(system_of);
      for (std::size_t i = 0; i < system_of->keys().size(); ++i) keys.values[i] = reader(i);
      return system_properties(keys).values[index];
    }
    Value value = reader(index);
    for (const std::string& name : inner) {
      const auto* const object = std::get_if<InstancePtr>(&value);
      if (object == nullptr) return {};
      value = Value((*object)->get(name));
    }
    return value;
  }
};

class ConditionParser {
 public:
  ConditionParser(Scanner& scanner, const Class& type) : scanner_(scanner), type_(type) {}

  Condition parse() {
    Term all = sequence(true, 0);
    scanner_.expect_end("AND, OR");
    found_.holds = std::move(all.holds);
    found_.key = std::move(all.key);
    return std::move(found_);
  }

 private:
  struct Term {
    decltype(Condition::holds) holds;
    decltype(Condition::key) key{};
  };

  // Parses terms joined by OR if `is_or`, and otherwise by AND. Keeps them in a flat list, because a deep tree of terms
  // would overflow the stack.
  Term sequence(bool is_or, int depth) {
    std::vector<Term> parts;
    do {
      parts.push_back(is_or ? sequence(false, depth) : single(depth));
    } while (scanner_.take(is_or ? "OR" : "AND"));
    if (parts.size() == 1) return std::move(parts[0]);
    Term all;
    for (const Term& each : parts)
      if (!is_or && !all.key) all.key = each.key;
    all.holds = [is_or, terms = std::move(parts)](const MemberReader& reader) {
      return std::ranges::any_of(terms, [&](const Term& each) { return each.holds(reader) == is_or; }) == is_or;
    };
    return all;
  }

  static Term negated(Term term) { return {std::not_fn(std::move(term.holds))}; }

  Term single(int depth) {
    if (depth > kDeepestNesting)
      throw invalid_query("Parentheses and NOT nest more than " + std::to_string(kDeepestNesting) + " deep.");
    if (scanner_.take("NOT")) return negated(single(depth + 1));
    if (!scanner_.take("(")) return test();
    Term inner = sequence(true, depth + 1);
    scanner_.expect(")");
    return inner;
  }

  Term test() {
    if (const auto constant = scanner_.take_constant()) {
      Comparison mirrored = comparison("a comparison");
      std::swap(mirrored.if_less, mirrored.if_greater);
      return compare(operand(), mirrored, *constant);
    }
    const Operand left = operand();
    if (scanner_.take("IS")) {
      const Comparison how = scanner_.take("NOT") ? kUnequal : kEqual;
      scanner_.expect("NULL");
      return compare(left, how, {});
    }
    if (member_of(left).type.scalar == Scalar::Object && scanner_.take("ISA")) return is_a(left);
    if (scanner_.take("LIKE")) return like(left);
    if (scanner_.take("NOT")) {
      scanner_.expect("LIKE");
      return negated(like(left));
    }
    const Comparison how = comparison("a comparison, LIKE or IS");
    if (!type_.is_a("__Event")) return compare(left, how, scanner_.constant());
    if (const auto constant = scanner_.take_constant()) return compare(left, how, *constant);
    return {[left, how, right = operand()](const MemberReader& reader) {
      return how.holds(order_of(left.read(reader), right.read(reader)));
    }};
  }

  Operand operand() {
    const std::string name = scanner_.word("a member");
    if (const auto index = system_class()->find(name); index && !type_.keys().empty()) {
      for (const char* each : {"__PATH", "__SERVER", "__NAMESPACE"})
        if (same_name(name, each)) throw not_supported("A condition on " + name);
      return {*index, {}, class_named(type_.name)};
    }
    Operand found{type_.index_of(name)};
    while (type_.members[found.index].type.scalar == Scalar::Object && scanner_.take("."))
      found.inner.push_back(scanner_.word("a property"));
    found_.members.insert(found.index);
    if (!found.inner.empty()) found_.inner_members.insert(found.inner[0]);
    return found;
  }

  Comparison comparison(const char* what) {
    for (const Comparison& each : kComparisons)
      if (scanner_.take(each.sign)) return each;
    throw scanner_.expected(what);
  }

  const Member& member_of(const Operand& of) const {
    return (of.system_of ? *system_class() : type_).members[of.index];
  }

  static std::string_view limited(std::string_view constant) {
    if (constant.size() > kLongestConstant)
      throw invalid_query("A constant is longer than " + std::to_string(kLongestConstant) + " bytes.");
    return constant;
  }

  static std::string with_type(const Member& member) { return member.name + " has the type " + name_of(member.type); }

  Term is_a(const Operand& left) {
    const std::string name = scanner_.string(true);
    require_class(name);
    found_.classes.insert(name);
    return {[left, name](const MemberReader& reader) {
      const Value value = left.read(reader);
      return std::holds_alternative<InstancePtr>(value) && std::get<InstancePtr>(value)->type->is_a(name);
    }};
  }

  Term like(const Operand& left) {
    const Member& member = member_of(left);
    if (!scanner_.at_string() || (member.type != Type{} && left.inner.empty()))
      throw invalid_query("LIKE needs a string property and a pattern in quotes. " + with_type(member) + '.');
    return {[left, pattern = LikePattern(limited(scanner_.string(true)))](const MemberReader& reader) {
      const Value value = left.read(reader);
      return std::holds_alternative<std::string>(value) && pattern.matches(std::get<std::string>(value));
    }};
  }

  static Value comparable(const Member& member, const Comparison& how, const Value& constant) {
    const auto text = std::get<std::string>(convert(constant, {}).value());
    const Scalar scalar = member.type.scalar;
    if (scalar == Scalar::Reference && !how.asks_order()) {
      Scanner scanner(text);
      Instance path = take_instance_path(scanner);
      scanner.expect_end("another key");
      return share(std::move(path));
    }
    if (!member.type.is_array && scalar != Scalar::Object && scalar != Scalar::Reference) {
      if (scalar != Scalar::String && scalar != Scalar::DateTime && as_number(constant)) return constant;
      if (const auto converted = convert(text, member.type)) return *converted;
    }
    throw invalid_query(with_type(member) + ", and cannot be compared with " + excerpt(text) + " in this way.");
  }

  Term compare(const Operand& left, const Comparison& how, const Value& constant) const {
    if (const auto* text = std::get_if<std::string>(&constant)) limited(*text);
    if (is_null(constant) && how.asks_order()) throw invalid_query("NULL has no order. Write IS NULL or IS NOT NULL.");
    const Member& member = member_of(left);
    const Value wanted = is_null(constant) || !left.inner.empty() ? constant : comparable(member, how, constant);
    Term term{[left, how, wanted](const MemberReader& reader) {
      const Value value = left.read(reader);
      const auto *const end = std::get_if<InstancePtr>(&value), *const path = std::get_if<InstancePtr>(&wanted);
      return end && path ? same_path(**end, **path) == how.if_equal : how.holds(order_of(value, wanted));
    }};
    if (member.is_key() && how.if_equal && !how.asks_order() && !is_null(wanted)) term.key.emplace(left.index, wanted);
    return term;
  }

  Scanner& scanner_;
  const Class& type_;
  Condition found_;
};

}  // namespace

bool Condition::holds_for(const Instance& instance) const {
  return holds([&](std::size_t index) { return instance.values[index]; });
}

Condition parse_condition(Scanner& scanner, const Class& type) { return ConditionParser(scanner, type).parse(); }

}  // namespace clus::cim
