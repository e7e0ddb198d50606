#include "notify/paths.hpp"

#include <utility>

#include "model/ground/keys.hpp"

namespace clus::notify {
namespace {

constexpr std::size_t kMostKnown = 4'096;         // then all are forgotten and read anew

std::string_view last_name(std::string_view path) {
  const auto cut = path.rfind('\\');
  return cut == std::string_view::npos ? path : path.substr(cut + 1);
}

}  // namespace

void Paths::enter(const Changes& changes, store::Revision revision) {
  revision_ = revision;
  if (leaves_.size() > kMostKnown) leaves_.clear();
  for (const KeyChange& key : changes.keys)
    if (key.in_batch) leaves_.insert_or_assign(key.path, key.deleted ? key.before.name : key.after.name);
}

void Paths::leave(const Changes& changes) {
  for (const KeyChange& key : changes.keys)
    if (key.deleted) leaves_.erase(key.path);
}

std::string Paths::spelled(const std::string& folded) {
  std::string path;
  for (std::size_t end = 0; end != std::string::npos && !folded.empty();) {
    end = folded.find('\\', end + 1);
    if (!path.empty()) path += '\\';
    path += leaf(folded.substr(0, end));
  }
  return path;
}

std::string Paths::leaf(const std::string& folded) {
  const auto [known, is_new] = leaves_.try_emplace(folded);
  if (is_new) known->second = read(folded);
  return known->second.empty() ? std::string(last_name(folded)) : known->second;
}

// As it is now, when the key has been there since before the batch; else as it was then, which takes longer.
std::string Paths::read(const std::string& folded) {
  const store::Range query{model::keys::reg(cluster_id_, folded), "", 1};
  auto found = store_.range(query);
  if (!found || found->kvs.empty() || found->kvs.front().create_rev > revision_) found = store_.range(query, revision_);
  if (!found || found->kvs.empty()) return {};
  return model::decode(found->kvs.front().value).value_or(model::Record{}).name;
}

}  // namespace clus::notify
