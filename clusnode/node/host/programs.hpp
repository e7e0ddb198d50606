#pragma once
// Sets up the files through which local programs find and use the site. Failures are thrown.
#include <string>

#include "node/host/settings.hpp"

namespace clus::node {

// The subject name of the certificate for local programs.
inline constexpr char kLocalPrograms[] = "(programs of this machine)";

// Checks the library's configuration file, the user group and the socket path, so that a command can fail before it
// changes anything.
void check_programs_can_be_served(const Files& files, const Settings& settings);

// Creates the daemon's runtime folder with the machine name and the local certificate, accessible to the users who may
// use the site.
void open_to_programs(const Files& files, const Settings& settings, const net::SiteKeys& keys);

// Lets only the members of `group` enter the daemon's runtime folder. An empty name means the daemon's own group.
void restrict_programs(const Files& files, const std::string& group);

// Sets or removes the "engine" and "clusnode" keys in the client library's configuration file, which make local
// programs use the site.
void direct_programs_to_site(const Files& files, const Settings& settings);
void direct_programs_away(const Files& files);

// Throws if direct_programs_away() would refuse the configuration file, so that a command can fail before it changes
// anything.
void check_programs_can_be_directed_away(const Files& files);

// Returns the contents of a client's PEM file: its certificate, its key and the trusted authorities.
std::string certificate_file(const net::Identity& identity);

// Issues a new certificate for local programs, and returns the contents for Files::local_certificate().
std::string local_certificate_file(const net::SiteKeys& keys, const Machine& self);

}  // namespace clus::node
