#include "cim/class_table.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "base/windows_release.hpp"

namespace clus::cim {
namespace {

constexpr char kTableText[] = {
#include "classes.inc"
    0};
constexpr char kComputerTableText[] = {
#include "computer_classes.inc"
    0};

Texts split_at(std::string_view text, const char* separators) {
  Texts parts;
  for (std::size_t at = 0; (at = text.find_first_not_of(separators, at)) != text.npos; at += parts.back().size())
    parts.emplace_back(text.substr(at, text.find_first_of(separators, at) - at));
  return parts;
}

Member member_of_table(const std::string& name, const std::string& type, const std::string& kind) {
  const auto plain = type_named(type);
  const WindowsRelease* const first = release_that_introduced(name);
  return {.name = name,
          .type = plain.value_or(Type{Scalar::Reference}),
          .origin = kind == "key"    ? Origin::Key
                    : kind == "read" ? Origin::Read
                    : kind == "null" ? Origin::Null
                                     : Origin::Common,
          .refers_to = plain ? "" : type,
          .since = first ? first->os.build : 0};
}

Method method_of_table(const std::string& name, bool is_static, std::span<const std::string> words) {
  Method method{name, is_static};
  Class input{"__PARAMETERS"}, output = input;
  for (const std::string& word : words) {
    const Texts parts = split_at(word, "<>:");
    Member parameter{.name = parts.at(0),
                     .type = type_named(parts.at(1)).value(),
                     .is_in = word[0] != '>',
                     .is_out = word.find('>') != word.npos};
    if (parameter.name != "ReturnValue") {
      parameter.position = static_cast<int>(method.parameters.size());
      method.parameters.push_back(parameter);
    }
    if (parameter.is_in) input.members.push_back(parameter);
    if (parameter.is_out) output.members.push_back(parameter);
  }
  method.input = make_class(std::move(input));
  method.output = make_class(std::move(output));
  return method;
}

void add_line_of_class(Class& type, const Texts& words) {
  const std::string &kind = words.at(0), &what = words.at(1);
  const auto rest = std::span(words).subspan(2);
  if (kind == "method" || kind == "static") {
    type.methods.push_back(method_of_table(what, kind == "static", rest));
  } else if (kind == "lacks") {
    type.unsupported_methods.insert(type.unsupported_methods.end(), rest.begin(), rest.end());
  } else if (kind == "base") {
    type.ancestors.assign(words.begin() + 1, words.end());
  } else if (kind == "since") {
    const std::uint32_t build = find_release(what)->os.build;
    if (rest.empty()) type.since = build;
    for (const std::string& name : rest) type.members[type.index_of(name)].since = build;
  } else {
    for (const std::string& name : rest) type.members.push_back(member_of_table(name, what, kind));
  }
}

ClassTable read_class_table(std::string_view text) {
  ClassTable table;
  std::vector<Class> classes;
  for (const std::string& line : split_at(text, "\r\n")) {
    const Texts words = split_at(line, "\t ");
    if (line.starts_with("\tlacks\tclasses"))
      table.unsupported.insert(table.unsupported.end(), words.begin() + 2, words.end());
    else if (line[0] == '\t')
      add_line_of_class(classes.back(), words);
    else if (line[0] != '#')
      classes.push_back({line});
  }
  for (Class& each : classes) {
    std::ranges::sort(each.members, {},
                      [](const Member& member) { return std::pair(!member.is_key(), fold_case(member.name)); });
    table.classes.push_back(make_class(std::move(each)));
  }
  return table;
}

}  // namespace

const ClassTable& class_table() {
  // The table is never destroyed, because other threads may still use it while the process exits.
  static const ClassTable* const table = new ClassTable(read_class_table(kTableText));
  return *table;
}

const ClassTable& computer_class_table() {
  static const ClassTable* const table = new ClassTable(read_class_table(kComputerTableText));
  return *table;
}

}  // namespace clus::cim
