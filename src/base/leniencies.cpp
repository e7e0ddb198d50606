#include "base/leniencies.hpp"

namespace clus {
namespace {

constexpr LeniencyRow kLeniencyRows[] = {
#include "base/leniencies.inc"
};

}  // namespace

const LeniencyRow* find_row(Leniency leniency) {
  for (const LeniencyRow& row : kLeniencyRows)
    if (row.name == leniency.name) return &row;
  return nullptr;
}

}  // namespace clus
