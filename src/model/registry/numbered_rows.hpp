#pragma once
// The rows of one range of the store by number, in the order of their keys; the store itself knows no numbers.
//
// What has been gone through is kept as blocks: where each begins, and how many rows it has. The rows of one block are at
// hand. Whatever changes in the range meanwhile is taken from the store's log, so that the numbers stay right and nothing
// is counted again: to go through all rows, forwards or backwards, takes each of them to be read once or twice, also while
// they come and go.
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

// Not shared between threads.
class NumberedRows {
 public:
  explicit NumberedRows(std::string prefix, std::size_t page = 256);

  // None: there are not so many. `version`: while it is the same as in the call before, nothing has changed in the range.
  Result<std::optional<store::Kv>> at(Context context, std::size_t index, std::uint64_t version);

 private:
  struct Block {
    std::string from;               // up to where the next one begins
    std::size_t rows = 0;
    store::Revision as_of = 0;      // changes up to this one are counted already
  };

  void begin();
  Status catch_up();
  void apply(const store::Event& event, store::Revision revision);
  void apply_to_rows(const store::Event& event);
  Status discover(Context context);
  Status load(Context context, std::size_t block);
  Result<store::RangeResult> read(Context context, const std::string& from, const std::string& to, std::size_t limit);
  std::string end_of(std::size_t block) const;

  const std::string prefix_, prefix_end_;
  const std::size_t page_;
  std::unique_ptr<store::Watch> watch_;
  store::Generation generation_ = 0;
  std::uint64_t version_ = 0;
  std::vector<Block> blocks_;
  std::string known_to_;            // what lies from here on is in no block yet
  bool all_known_ = false;
  std::size_t block_ = 0, before_ = 0;      // where the last one was asked for: its block, and the rows in front of that

  std::optional<std::size_t> loaded_;       // the block whose rows these are
  std::vector<store::Kv> rows_;
  std::string rows_end_;
  store::Revision rows_as_of_ = 0;
};

}  // namespace clus::model
