#include "runner/processes/agent_notes.hpp"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <fstream>
#include <sstream>
#include <utility>

#include "runner/processes/drop_in.hpp"
#include "runner/processes/enclosure.hpp"

namespace clus::runner::processes {
namespace {

using State = AgentNotes::State;

constexpr char kOwedSuffix[] = ".owed";

// Returns the text that records a state. "starting " is followed by the session ID of the start action.
std::string_view line_of(State state) {
  return state == State::Starting ? "starting " : state == State::Running ? "running\n" : "stopped\n";
}

bool write_at(int file, std::string_view text, std::size_t offset) {
  errno = ENOSPC;  // a short write does not set errno
  return ::pwrite(file, text.data(), text.size(), static_cast<off_t>(offset)) == std::ssize(text);
}

// Records "starting SESSION" in the state file. Runs in the start action's wrapper process, whose ID is the session ID.
bool write_starting(int note, std::size_t offset) {
  std::array<char, 32> line{};
  char* const id = std::ranges::copy(line_of(State::Starting), line.data()).out;
  char* const end = std::to_chars(id, &line.back(), ::getpid()).ptr;
  *end = '\n';
  return write_at(note, {line.data(), end + 1}, offset);
}

Failure unwritable(const std::filesystem::path& file) {
  return {Error::WriteFault, file.string() + " cannot be written: " + errno_text(errno) + '.'};
}

Descriptor open_note(const std::filesystem::path& file) {
  make_folder_of(file);
  Descriptor opened(::open(file.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644));
  if (!opened) throw unwritable(file);
  return opened;
}

// Overwrites the beginning of a file in place, without truncating it. Readers ignore any old text after the new lines.
void overwrite(const std::filesystem::path& file, std::string_view text) {
  if (!write_at(*open_note(file), text, 0)) throw unwritable(file);
}

}  // namespace

AgentNotes::AgentNotes(const std::filesystem::path& folder, std::string boot, const std::string& lock,
                       std::string resource_id)
    : boot_(std::move(boot)),
      resource_id_(std::move(resource_id)),
      owed_stop_(folder / (flat_name(lock) + kOwedSuffix)),
      processes_(folder / (flat_name(lock) + ".processes")),
      spare_(folder / (flat_name(lock) + ".spare")) {}

void AgentNotes::reserve() const {
  prepare_spare();
  const bool is_new = ::lseek(*open_note(processes_), 0, SEEK_END) == 0;
  if (is_new)
    // Allocate space by appending, which cannot overwrite a driver's text.
    std::ofstream(processes_, std::ios::app) << '\n';
}

// Writes the boot and resource ID to the spare file, so that a rename is enough to record an unconfirmed stop. If the
// file stays empty for lack of space, that record applies to every boot.
void AgentNotes::prepare_spare() const { write_at(*open_note(spare_), boot_ + '\n' + resource_id_ + '\n', 0); }

// Reads a file that records an unconfirmed stop, and returns its resource ID, or an empty string if it names none.
// Returns nothing if the file is missing or from another boot.
std::optional<std::string> AgentNotes::debtor_in(const std::filesystem::path& note) const {
  std::ifstream lines(note);
  if (!lines && errno == ENOENT) return std::nullopt;
  std::string boot, resource_id;
  if (std::getline(lines, boot) && boot != boot_) return std::nullopt;
  std::getline(lines, resource_id);
  return resource_id;
}

bool AgentNotes::owes_stop() const { return debtor_in(owed_stop_).has_value(); }

void AgentNotes::set_owes_stop(bool owes) const {
  if (owes == owes_stop()) return;
  if (owes) prepare_spare();
  std::filesystem::rename(owes ? spare_ : owed_stop_, owes ? owed_stop_ : spare_);
}

bool AgentNotes::are_stops_settled() const {
  if (state() != State::Stopped) return false;
  return std::ranges::none_of(std::filesystem::directory_iterator(owed_stop_.parent_path()), [this](const auto& each) {
    const auto debtor = each.path().extension() == kOwedSuffix ? debtor_in(each.path()) : std::nullopt;
    return debtor && (debtor->empty() || *debtor == resource_id_);
  });
}

std::string AgentNotes::trace() const {
  std::string trace;
  std::getline(std::ifstream(processes_), trace);
  return trace;
}

std::string AgentNotes::state_line() const {
  std::ifstream note(processes_);
  std::string trace, line;
  std::getline(std::getline(note, trace), line);
  return line + '\n';
}

State AgentNotes::state() const {
  const std::string line = state_line();
  for (const State each : {State::Running, State::Stopped})
    if (line == line_of(each)) return each;
  return State::Starting;
}

void AgentNotes::set_state(State state) const { overwrite(processes_, trace() + '\n' + std::string(line_of(state))); }

void AgentNotes::note_processes(const std::string& trace) const {
  overwrite(processes_, trace + '\n' + std::string(line_of(State::Running)));
}

std::unique_ptr<ControlGroup> AgentNotes::find_control_group() const { return Enclosure::control_group_in(trace()); }

void AgentNotes::end_processes(const std::stop_token& token) const {
  if (const std::string noted = trace(); !noted.empty()) Enclosure::kill_and_await_traced(noted, token);
}

void AgentNotes::end_cut_start(const std::stop_token& token) const {
  std::string state;
  pid_t session = 0;
  std::istringstream(state_line()) >> state >> session;
  const auto group = find_control_group();
  if (!group || session <= 0) return end_processes(token);
  Enclosure::kill_and_await_session(*group, session, token);
}

// Opens the agent's state file with a read lock, by which has_running_action() detects a running action. The lock lasts
// as long as the action's wrapper process keeps the descriptor.
Descriptor AgentNotes::open_for_action() const {
  Descriptor note = open_note(processes_);
  struct flock lock {};
  lock.l_type = F_RDLCK;
  if (::fcntl(*note, F_OFD_SETLK, &lock) != 0) throw unwritable(processes_);
  return note;
}

bool AgentNotes::has_running_action() const {
  const Descriptor note(::open(processes_.c_str(), O_RDONLY | O_CLOEXEC));
  struct flock lock {};
  lock.l_type = F_WRLCK;
  return note && ::fcntl(*note, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

Recording AgentNotes::recording_of_start() const {
  const std::size_t offset = trace().size() + 1;
  prepare_spare();
  return {open_for_action(), [offset](int note) { return write_starting(note, offset); },
          [offset](int note, int) { write_at(note, line_of(State::Running), offset); }};
}

Recording AgentNotes::recording_of_stop(bool counts) const {
  const std::size_t offset = trace().size() + 1;
  const bool is_owed = owes_stop();
  if (!is_owed) prepare_spare();
  const auto before = [offset, is_owed, spare = spare_, owed = owed_stop_](int note) {
    return write_at(note, line_of(State::Running), offset) && (is_owed || ::rename(spare.c_str(), owed.c_str()) == 0);
  };
  const auto after = [offset, counts, spare = spare_, owed = owed_stop_](int note, int status) {
    if (counts && status == 0 && write_at(note, line_of(State::Stopped), offset)) ::rename(owed.c_str(), spare.c_str());
  };
  return {open_for_action(), before, after};
}

}  // namespace clus::runner::processes
