#pragma once
// Compares the indexes of a cluster with a scan of its rows.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/ground/keys.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model::test {

inline std::vector<const Index*> all_indexes() {
  std::vector all(indexes::rebuilt().begin(), indexes::rebuilt().end());
  for (const Index& index : indexes::of_names()) all.push_back(&index);
  return all;
}

using KeysOfTerms = std::map<std::string, std::set<std::string>>;

inline KeysOfTerms scan(Transaction& tx, const Index& index, const std::string& cluster_id) {
  KeysOfTerms found;
  for (const auto& [key, row] : tx.list(index.rows(cluster_id)))
    for (const std::string& term : index.terms(row)) found[term].insert(key);
  return found;
}

// Also asks for the terms in `seen`, and adds the present ones: an entry may have outlived its row.
inline void expect_answers_of_scan(Transaction& tx, const std::string& cluster_id,
                                   std::map<const Index*, std::set<std::string>>& seen) {
  for (const Index* const index : all_indexes()) {
    KeysOfTerms wanted = scan(tx, *index, cluster_id);
    std::map<std::string, std::int64_t> counts;
    for (const auto& [term, keys] : wanted) {
      counts[term] = std::ssize(keys);
      seen[index].insert(term);
    }
    if (index->is_counted) {
      EXPECT_EQ(tx.count(*index, cluster_id), counts) << index->name;
    }
    for (const std::string& term : seen[index])
      EXPECT_EQ(tx.find_keys(*index, cluster_id, {term}), std::vector(wanted[term].begin(), wanted[term].end()))
          << index->name << ' ' << term;
  }
}

// Returns whether the indexes are complete. Then the store has exactly the entries that the rows call for.
inline bool expect_indexes_of_scan(Context context, const std::string& cluster_id,
                                   std::map<const Index*, std::set<std::string>>& seen) {
  bool is_complete = false;
  const Status read = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    expect_answers_of_scan(tx, cluster_id, seen);
    is_complete = tx.has_indexes(keys::seq(cluster_id));
    if (!is_complete) return {};
    for (const Index* const index : all_indexes()) {
      std::size_t wanted = 0;
      for (const auto& [term, keys] : scan(tx, *index, cluster_id)) wanted += keys.size();
      const std::string prefix = index->entries(cluster_id);
      EXPECT_EQ(tx.first_keys(prefix, store::prefix_end(prefix), 0).size(), wanted) << index->name;
    }
    return {};
  });
  EXPECT_EQ(read.error(), Error::None);
  return is_complete;
}

}  // namespace clus::model::test
