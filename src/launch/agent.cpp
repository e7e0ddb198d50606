#include "launch/agent.hpp"

#include <algorithm>
#include <chrono>
#include <fstream>

#include "base/cause.hpp"
#include "base/sleep.hpp"
#include "launch/background_process.hpp"
#include "launch/paths.hpp"

namespace clus::launch {
namespace {

constexpr std::int64_t kAgentPoll_us = 5000;

}  // namespace

Agent::Agent(const std::string& files) : lifeline_(files + ".runs"), output_(path_from(files + ".log")) {}

Agent::~Agent() = default;

Status Agent::start(const std::string& clusctl, const std::string& computer, const std::vector<std::string>& command) {
  std::vector<std::string> words{clusctl, "__agent", "--as", computer, "--lifeline", lifeline_, "--"};
  words.insert(words.end(), command.begin(), command.end());
  std::error_code error;
  std::filesystem::remove(path_from(lifeline_), error);  // delete a stale "is running" file of a killed test
  process_ = start_in_background(words, output_, error);
  if (!process_) return cause::keep(Error::InvalidParameter, "Cannot start " + clusctl + ": " + error.message());
  for (bool has_ended = false; !has_ended; sleep_us(kAgentPoll_us)) {
    has_ended = exit_status().has_value();
    if (exists(path_from(lifeline_), error)) return {};
  }
  const std::string message = output();
  return cause::keep(Error::InvalidParameter, message.substr(0, message.find_first_of("\r\n")));
}

std::optional<std::uint32_t> Agent::exit_status() {
  if (!exit_status_) exit_status_ = process_->poll();
  return exit_status_;
}

std::string Agent::output() const {
  constexpr std::streamoff kMost = 1 << 20;
  std::ifstream file(output_, std::ios::binary | std::ios::ate);
  const std::streamoff size = file.tellg(), length = std::clamp<std::streamoff>(size, 0, kMost);
  std::string text(static_cast<std::size_t>(length), '\0');
  file.seekg(size - length).read(text.data(), static_cast<std::streamsize>(length));
  return text;
}

void Agent::stop() {
  // After this deadline, kill the clusctl process that supervises the program, since it may be suspended.
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  for (std::error_code ignored; !exit_status(); sleep_us(kAgentPoll_us)) {
    std::filesystem::remove(path_from(lifeline_), ignored);
    if (std::chrono::steady_clock::now() > deadline) process_->kill();
  }
}

}  // namespace clus::launch
