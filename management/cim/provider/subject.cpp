#include "cim/provider/subject.hpp"

#include "base/text.hpp"

namespace clus::cim {
namespace {

class KnownSubject final : public Subject {
 public:
  using Subject::Subject;

  Value common(const std::string& property) override { return own(property); }

  NamedValues values;

 private:
  Value own(std::string_view member) override {
    for (const auto& [known, value] : values)
      if (known == member) return value;
    return {};
  }
};

}  // namespace

Value Subject::read(std::size_t member) {
  const Member& it = type->members[member];
  if (it.origin == Origin::Null) return {};
  return convert(it.origin == Origin::Common ? common(it.name) : own(it.name), it.type).value_or(Value());
}

std::string Subject::text(std::string_view member) {
  const Value value = read(type->index_of(member));
  return is_null(value) ? "" : std::get<std::string>(value);
}

Instance Subject::snapshot(const std::optional<std::set<std::size_t>>& columns) {
  Instance instance(type);
  for (std::size_t i = 0; i < instance.values.size(); ++i)
    if (!columns || type->members[i].is_key() || columns->contains(i)) instance.values[i] = read(i);
  // Set WMI's __SERVER. __NAMESPACE uses the host name, because it must be readable while the cluster is down.
  instance.server = type->name == kNamespacesClass ? connection.host() : connection.server();
  instance.hint = name;
  return instance;
}

Instance Subject::keys() { return snapshot(std::set<std::size_t>()); }

const Handle& Subject::handle() { throw not_supported("Writing an instance of " + type->name); }

SubjectPtr known_subject(Connection& connection, const ClassPtr& type, const std::string& name, NamedValues values) {
  auto subject = std::make_shared<KnownSubject>(connection, type, name);
  subject->values = std::move(values);
  return subject;
}

void visit_each(const Subjects& subjects, const std::function<void(const SubjectPtr&)>& use) {
  for (const SubjectPtr& each : subjects) {
    try {
      use(each);
    } catch (const Failure& failure) {
      if (is_unreachable(failure)) throw;
      if (!is_gone(failure))
        each->connection.failures.push_back(
            failure.after(each->type->name + ' ' + excerpt(each->name) + " cannot be read."));
    }
    each->close();
  }
}

Subjects gather(const Subjects& subjects, const std::function<Subjects(Subject&)>& step) {
  Subjects all;
  visit_each(subjects, [&](const SubjectPtr& each) {
    for (SubjectPtr& found : step(*each)) all.push_back(std::move(found));
  });
  return all;
}

Subjects keep_if(const Subjects& subjects, const std::function<bool(Subject&)>& keeps) {
  Subjects kept;
  visit_each(subjects, [&](const SubjectPtr& each) {
    if (keeps(*each)) kept.push_back(each);
  });
  return kept;
}

Subjects by_name(const Subjects& subjects) {
  std::multimap<std::string, SubjectPtr> ordered;
  for (const SubjectPtr& each : subjects) ordered.emplace(fold_case(each->name), each);
  Subjects sorted;
  for (auto& each : ordered) sorted.push_back(std::move(each.second));
  return sorted;
}

}  // namespace clus::cim
