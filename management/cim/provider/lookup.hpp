#pragma once
// Finds the instances of each WMI class. To add a class, add a line to all_subjects().
//
// The results (see subject.hpp) are valid only while their Connection exists.
#include "cim/provider/subject.hpp"

namespace clus::cim {

Subjects all_subjects(Connection& connection, const ClassPtr& type);

// Returns candidates for the instances whose key property number `key` equals `value`; the caller must still filter
// them. Groups, resources and associations are looked up directly. For other classes, returns all instances.
Subjects subjects_near(Connection& connection, const ClassPtr& type, std::size_t key, const Value& value);

SubjectPtr find_subject(Connection& connection, const Instance& path);  // returns null if there is no such instance
SubjectPtr subject_at(Connection& connection, const Instance& path);    // throws if there is no such instance

}  // namespace clus::cim
