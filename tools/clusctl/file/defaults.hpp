#pragma once
// What holds where a file says nothing. Reading a file fills it in, and writing one takes it out again.
#include "description.hpp"

namespace clusctl::file {

// Fills in what depends on nothing but the object.
void fill_plain_defaults(Object& cluster);

// Fills in the properties that follow from other objects, for the objects that come from a file.
void fill_implied_properties(Object& cluster);

// Gives one form to what can be said in several ways.
void normalize(Object& cluster);

// Takes out all that the three above would fill in.
void condense(Object& cluster);

Object default_network();
std::string default_adapter(std::size_t network);

// Of a group or a shared volume.
std::string default_node(const Object& cluster, const Object& group);

}  // namespace clusctl::file
