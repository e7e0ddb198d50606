#pragma once
// The table of "leniencies": cases in which this library by default behaves differently from Windows, usually more
// permissively, because users' existing tests rely on that. Strict mode selects Windows' behavior for every case, and a
// Circumstance does so for some.
//
// Do not test the mode directly: pass a row's name to StrictMode (base/strict.hpp). Front ends use the test interface's
// operation "strict check".
//
// To add a row, extend leniencies.inc, and run tools/write-leniencies for the manual. tests/docs/leniencies_test.py
// checks that every name in the sources has a row, and the reverse.
#include <string_view>

namespace clus {

struct Leniency {
  constexpr explicit Leniency(std::string_view row) : name(row) {}
  std::string_view name;
};

enum class Circumstance {
  None,
  DescribedComputer,  // A test has set properties of the simulated computer, which opts in to Windows' behavior.
  // The cluster was created for a specific Windows release, or has a quarantine or isolation property set, which opts
  // in to Windows' handling of node failures.
  ChosenResiliency,
  RealCluster
};

// One case in which the library by default behaves differently from Windows. The manual is generated from these
// Markdown texts.
struct LeniencyRow {
  std::string_view name, situation, on_windows, by_default;
  Circumstance also_selected_by = Circumstance::None;
};

// Looks up a known deviation from Windows by its name. Returns null if the table lacks the name.
const LeniencyRow* find_row(Leniency leniency);

}  // namespace clus
