#include "base/windows_release.hpp"

#include <algorithm>
#include <iterator>

#include "base/text.hpp"

namespace clus {
namespace {

template <class Fits>
const WindowsRelease& newest_release_that(Fits fits) {
  const auto found = std::find_if(std::rbegin(kWindowsReleases), std::rend(kWindowsReleases), fits);
  return found == std::rend(kWindowsReleases) ? kWindowsReleases[0] : *found;
}

}  // namespace

std::string version_text(const OsVersion& version) {
  return std::to_string(version.major_version) + '.' + std::to_string(version.minor_version) + '.' +
         std::to_string(version.build);
}

const WindowsRelease* find_release(std::string_view name) {
  for (const WindowsRelease& release : kWindowsReleases)
    if (release.is_offered && release.name == name) return &release;
  return nullptr;
}

std::string offered_releases() {
  std::string names;
  for (const WindowsRelease& release : kWindowsReleases)
    if (release.is_offered) names.append(names.empty() ? "" : ", ").append(release.name);
  return names.replace(names.rfind(','), 1, " or");
}

const WindowsRelease& release_of(OsVersion version) {
  return newest_release_that([&](const WindowsRelease& each) { return each.os <= version; });
}

const WindowsRelease& release_of_cluster_version(std::uint32_t version) {
  // Find the first known cluster version of this functional level, and round `version` up to it. An unpatched node has
  // a lower upgrade version, but belongs to the same release.
  const std::uint32_t first = first_version_at(functional_level_of(version));
  return newest_release_that(
      [&](const WindowsRelease& each) { return each.highest_version <= std::max(version, first); });
}

std::uint32_t first_version_at(std::uint32_t level) {
  for (const WindowsRelease& release : kWindowsReleases)
    if (functional_level_of(release.highest_version) >= level) return release.highest_version;
  return std::rbegin(kWindowsReleases)->highest_version;
}

const WindowsRelease* release_that_introduced(std::string_view property) {
  for (const WindowsRelease& release : kWindowsReleases)
    for (std::string_view rest = release.new_properties; !rest.empty();) {
      const std::string_view name = rest.substr(0, rest.find(' '));
      if (name.size() == property.size() && same_folded(name, property)) return &release;
      rest.remove_prefix(std::min(name.size() + 1, rest.size()));
    }
  return nullptr;
}

}  // namespace clus
