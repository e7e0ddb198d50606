#pragma once
// Setup calls over a store in memory, with nodes that answer as a test has written down and time that never waits.
#include <algorithm>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "../files.hpp"
#include "../model/fixture.hpp"
#include "setup/add.hpp"
#include "setup/create.hpp"
#include "setup/destroy.hpp"
#include "setup/evict.hpp"
#include "setup/recover.hpp"

namespace clus::setup::test {

class HandClock final : public Clock {
 public:
  Millis now() const override { return now_; }
  void advance_to(Millis time) { now_ = std::max(now_, time); }

 private:
  Millis now_ = 1'000'000;
};

struct Answer {
  Error status = Error::None;
  Millis delay_ms = 0;
};

// Answers are used up from the front, the last one for good; without any a node says yes at once.
class ScriptedLink final : public WaitingLink {
 public:
  explicit ScriptedLink(HandClock& clock) : clock_(clock) {}

  std::map<std::pair<std::string, Phase>, std::vector<Answer>> script;
  std::vector<Question> questions;
  std::vector<std::pair<membership::Event, Millis>> armed;
  std::function<void(const Question&)> at_question;

  void ask(const Question& question) override {
    questions.push_back(question);
    if (at_question) at_question(question);
    Answer answer;
    if (const auto found = script.find({question.node, question.step}); found != script.end()) {
      answer = found->second.front();
      if (found->second.size() > 1) found->second.erase(found->second.begin());
    }
    later(membership::NodeAnswered{question.index, question.ask, answer.status}, question.delay_ms + answer.delay_ms);
  }

  void arm(const membership::Event& event, Millis delay_ms) override {
    armed.emplace_back(event, delay_ms);
    later(event, delay_ms);
  }

  Millis paused_ms = 0;
  void pause(Millis duration_ms) override { paused_ms += duration_ms; }

  membership::Event next() override {
    if (coming_.empty()) throw std::logic_error("the call waits for nothing");
    const auto first = std::min_element(coming_.begin(), coming_.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    clock_.advance_to(first->first);
    const membership::Event event = first->second;
    coming_.erase(first);
    return event;
  }

  std::size_t times_asked(const std::string& node, Phase step) const {
    return static_cast<std::size_t>(std::count_if(questions.begin(), questions.end(), [&](const Question& question) {
      return question.node == node && question.step == step;
    }));
  }

 private:
  void later(const membership::Event& event, Millis delay_ms) { coming_.emplace_back(clock_.now() + delay_ms, event); }

  HandClock& clock_;
  std::vector<std::pair<Millis, membership::Event>> coming_;
};

// What goes to the log while it exists.
class WrittenLog {
 public:
  WrittenLog() { EXPECT_TRUE(log::open({log::Level::Info, clus::test::utf8(file_)})); }
  ~WrittenLog() { log::close(); }
  WrittenLog(const WrittenLog&) = delete;
  WrittenLog& operator=(const WrittenLog&) = delete;

  std::string text() const {
    std::ifstream file(file_, std::ios::binary);
    return {std::istreambuf_iterator<char>(file), {}};
  }
  std::size_t count(const std::string& what) const {
    const std::string all = text();
    std::size_t found = 0;
    for (auto at = all.find(what); at != std::string::npos; at = all.find(what, at + 1)) ++found;
    return found;
  }

 private:
  clus::test::Folder folder_;
  std::filesystem::path file_ = folder_ / "setup.log";
};

class SetupTest : public model::test::ModelTest {
 protected:
  SetupTest() { config_.timeouts = {10'000, 500, 100, 2, 5'000}; }

  Environment environment() { return {store_, *opened_.owners, random_, clock_, config_}; }

  // "start 100 N1", "end 105 N2 warning 1460"
  Progress recorder() {
    return [this](const ProgressLine& line) {
      constexpr const char* kMarks[] = {"", "start ", "continue ", "end ", "report "};
      constexpr const char* kSeverities[] = {"", "", " warning ", " fatal "};
      std::string text = kMarks[static_cast<std::size_t>(line.mark)] + std::to_string(static_cast<unsigned>(line.phase)) + " " + line.object;
      const auto severity = static_cast<std::size_t>(line.severity);
      if (severity > 1) text += kSeverities[severity] + std::to_string(to_win32(line.status));
      lines_.push_back(text);
      if (at_line_) at_line_(line);
    };
  }
  bool reported(const std::string& line) const { return std::find(lines_.begin(), lines_.end(), line) != lines_.end(); }

  Result<std::string> create(const CreateRequest& request) { return create_cluster(environment(), link_, request, recorder()); }
  Result<std::string> create(const std::string& name, std::vector<std::string> nodes) {
    CreateRequest request;
    request.name = name;
    request.nodes = std::move(nodes);
    return create(request);
  }

  std::string members(const std::string& cluster_id) {
    model::Plan plan;
    plan.cluster_id = cluster_id;
    return members_of(plan);
  }

  HandClock clock_;
  model::Context context_{store_, random_, clock_};  // by the clock of the calls
  config::Config config_;
  ScriptedLink link_{clock_};
  std::vector<std::string> lines_;
  std::function<void(const ProgressLine&)> at_line_;
};

}  // namespace clus::setup::test
