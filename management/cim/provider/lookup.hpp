#pragma once
// Finds the instances of each WMI class.
//
// Only all_subjects() knows which file of provider/ supplies a class, so a new class needs a line there. Results borrow
// the Connection; see subject.hpp.
#include "cim/provider/subject.hpp"

namespace clus::cim {

Subjects all_subjects(Connection& connection, const ClassPtr& type);

// Returns a superset of the instances whose key with index `key` equals `value`. Groups, resources and associations are
// looked up directly; other classes are listed in full.
Subjects subjects_near(Connection& connection, const ClassPtr& type, std::size_t key, const Value& value);

SubjectPtr find_subject(Connection& connection, const Instance& path);  // returns null if there is no such instance
SubjectPtr subject_at(Connection& connection, const Instance& path);    // throws if there is no such instance

}  // namespace clus::cim
