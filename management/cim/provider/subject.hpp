#pragma once
// A Subject is a WMI instance that reads its properties from the cluster on demand, unlike an Instance, which is a
// copy.
//
// A query lists cheap Subjects, reads the properties that its condition names, and copies only the matches into
// Instances. visit_each() closes each Subject before the next, so a large cluster needs few handles. Properties are
// read by separate calls, so together they are not an atomic snapshot.
//
// A Subject owns its object's handle, and borrows its Connection. It must stay on that Connection's thread, and is
// never passed to a front end.
#include "cim/provider/connection.hpp"

namespace clus::cim {

class Subject {
 public:
  Subject(Connection& to, ClassPtr of, std::string found_by)
      : connection(to), type(std::move(of)), name(std::move(found_by)) {}
  virtual ~Subject() = default;

  Value read(std::size_t member);
  std::string text(std::string_view member);  // reads a string property; returns "" for null
  Instance snapshot(const std::optional<std::set<std::size_t>>& columns = std::nullopt);
  Instance keys();

  virtual const Handle& handle();  // throws if the cluster API has no handle for this kind of instance
  virtual Value common(const std::string&) { return {}; }
  virtual void close() {}

  Connection& connection;
  const ClassPtr type;
  const std::string name;  // the object's name; for a disk or a service, the name of its resource or node

 protected:
  virtual Value own(std::string_view member) = 0;  // reads a key, or a property that needs class-specific code
};

using SubjectPtr = std::shared_ptr<Subject>;
using Subjects = std::vector<SubjectPtr>;

// Returns a WMI instance with fixed property values, which are not read from the cluster.
SubjectPtr known_subject(Connection& connection, const ClassPtr& type, const std::string& name, NamedValues values);

// Calls `use` for each instance, and then closes the instance's handle. Objects deleted in the meantime are skipped. An
// unreachable cluster throws; other errors are collected in Connection::failures.
void visit_each(const Subjects& subjects, const std::function<void(const SubjectPtr&)>& use);
Subjects gather(const Subjects& subjects, const std::function<Subjects(Subject&)>& step);
Subjects keep_if(const Subjects& subjects, const std::function<bool(Subject&)>& keeps);

Subjects by_name(const Subjects& subjects);

}  // namespace clus::cim
