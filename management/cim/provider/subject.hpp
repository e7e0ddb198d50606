#pragma once
// An instance while its cluster is open. It reads only what it is asked for, and may be asked again after close().
//
// A query first lists cheap Subjects, then reads the members that its condition names, and copies only the matches into
// Instances. visit_each() closes each Subject before the next, so a large cluster needs few handles. The members are
// read by separate calls, and need not be from one moment.
//
// A Subject owns the handle of its object, and borrows its Connection. It must stay on the thread of that Connection,
// and never leaves the engine. This holds for all Subjects that the functions of provider/ return.
#include "cim/provider/connection.hpp"

namespace clus::cim {

class Subject {
 public:
  Subject(Connection& to, ClassPtr of, std::string found_by)
      : connection(to), type(std::move(of)), name(std::move(found_by)) {}
  virtual ~Subject() = default;

  Value read(std::size_t member);
  std::string text(std::string_view member);  // null is empty
  Instance snapshot(const std::optional<std::set<std::size_t>>& columns = std::nullopt);
  Instance keys();

  virtual const Handle& handle();  // throws for a subject that is no object of the C API
  virtual Value common(const std::string&) { return {}; }
  virtual void close() {}

  Connection& connection;
  const ClassPtr type;
  const std::string name;  // its own, or that of the resource or node that it belongs to

 protected:
  virtual Value own(std::string_view member) = 0;  // reads one of the kinds key and read
};

using SubjectPtr = std::shared_ptr<Subject>;
using Subjects = std::vector<SubjectPtr>;

// Returns a subject whose values are all known.
SubjectPtr known_subject(Connection& connection, const ClassPtr& type, const std::string& name, NamedValues values);

// Uses each subject and closes it. One that is deleted meanwhile is left out, and one that fails is noted in its connection.
void visit_each(const Subjects& subjects, const std::function<void(const SubjectPtr&)>& use);
Subjects gather(const Subjects& subjects, const std::function<Subjects(Subject&)>& step);
Subjects keep_if(const Subjects& subjects, const std::function<bool(Subject&)>& keeps);

Subjects by_name(const Subjects& subjects);

}  // namespace clus::cim
