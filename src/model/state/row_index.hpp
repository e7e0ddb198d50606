#pragma once
// Finds rows by what they say, without reading all of them. The index stands in the program's memo, not in the store.
// It follows the store's log of changes, so it holds whichever library or function has written. Where there is none, or
// the log does not lead to the transaction's state, the caller reads all rows, which makes it anew.
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/transaction.hpp"

namespace clus::model {

inline constexpr std::size_t kManyRows = 32;  // fewer are read faster than the log

// The rows of one cluster below a prefix, within a transaction. Answers include what that has written.
class RowIndex {
 public:
  using Rows = std::vector<std::pair<std::string, Record>>;
  using Terms = std::vector<std::string> (*)(const Record& row);  // by which it is found; one function for a prefix

  RowIndex(Transaction& tx, const std::string& cluster_id, std::string prefix, Terms terms);

  // Returns all rows, as Transaction::list() does. Of many it keeps an index.
  Rows list();

  // Returns the keys of the rows that have the term, in their order. Nothing: there is no index.
  std::optional<std::vector<std::string>> keys_with(const std::string& term);

  // The same for a caller who has another way. Without an index it reads all rows, unless there are more than `most`.
  std::optional<std::vector<std::string>> keys_with(const std::string& term, std::size_t most);

  // Returns how many rows have each term. Nothing: there is no index.
  std::optional<std::map<std::string, std::size_t>> counts();

 private:
  template <class Read>
  bool ask(Read&& read);
  std::vector<std::string> terms_at(const std::string& key);

  Transaction& tx_;
  const std::string seq_, prefix_;
  const Terms terms_;
};

}  // namespace clus::model
