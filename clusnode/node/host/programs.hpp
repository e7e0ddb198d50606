#pragma once
// What lets programs use the site. Failures are thrown.
#include <string>

#include "node/host/settings.hpp"

namespace clus::node {

// The name in the certificate that programs of this machine may read.
inline constexpr char kLocalPrograms[] = "(programs of this machine)";

// Refuses now what the next two functions would refuse.
void check_programs_can_be_served(const Files& files, const Settings& settings);

// Makes the daemon's folder, for the users who may use the site.
void open_to_programs(const Files& files, const Settings& settings, const net::SiteKeys& keys);

// Set the engine in the machine's configuration, and take it out. Other keys stay.
void direct_programs_to_site(const Files& files, const Settings& settings);
void direct_programs_away(const Files& files);

// Returns the one file that a program needs to reach a daemon over TCP.
std::string certificate_file(const net::Identity& identity);

// Returns a new one for Files::local_certificate().
std::string local_certificate_file(const net::SiteKeys& keys, const Machine& self);

}  // namespace clus::node
