#pragma once
// Finds the instances of each class.
//
// This is the one place that knows which part of provider/ supplies a class, so a new class needs a line in
// all_subjects(). Results borrow the Connection; see subject.hpp.
#include "cim/provider/subject.hpp"

namespace clus::cim {

Subjects all_subjects(Connection& connection, const ClassPtr& type);

// Returns some instances, among which are all with this value of a key. Large classes are not searched.
Subjects subjects_near(Connection& connection, const ClassPtr& type, std::size_t key, const Value& value);

SubjectPtr find_subject(Connection& connection, const Instance& path);  // null: there is none
SubjectPtr subject_at(Connection& connection, const Instance& path);    // throws instead

}  // namespace clus::cim
