#include "engine/computer_programs.hpp"

#include <chrono>

#include "base/cause.hpp"
#include "base/sleep.hpp"
#include "model/ground/keys.hpp"
#include "model/state/computers/inventory.hpp"

namespace clus::engine {
namespace {

bool is_supervised(Engine& engine, const std::string& key) {
  const auto held = engine.setup().owners.held(key.substr(model::keys::kPrograms.size()));
  return held && *held;
}

}  // namespace

Result<std::unique_ptr<store::Owners::Hold>> attach_program(Engine& engine, const std::string& computer,
                                                            bool has_grace) {
  if (engine.config().engine != config::Engine::Embedded) return std::unique_ptr<store::Owners::Hold>();
  const model::Context context = engine.model();
  const std::string id = make_guid(context.clock, context.random);
  auto hold = engine.setup().owners.hold(id);
  if (!hold) return hold;
  const Status written = model::run(context, {std::string(model::keys::kSeq)}, [&](model::Transaction& tx) {
    tx.leave_durability_to_later();
    for (const auto& [key, row] : tx.list(std::string(model::keys::kPrograms)))
      if (!is_supervised(engine, key)) tx.erase(key);
    const model::Shutdowns boot = model::Inventory(tx).status(computer).shutdowns;
    model::Record row{computer, {}};
    row.set_number("OfComputer", boot.of_computer);
    row.set_number("OfNode", boot.of_node);
    row.set_number("Grace", has_grace ? 1 : 0);
    tx.write(std::string(model::keys::kPrograms) + id, row);
    return Status();
  });
  if (!written) return written.error();
  return hold;
}

Status await_killed_programs(Engine& engine) {
  using namespace std::chrono_literals;
  if (engine.config().engine != config::Engine::Embedded) return {};
  model::Rows doomed;
  const Status read = model::inspect(engine.model(), {std::string(model::keys::kSeq)}, [&](model::Transaction& tx) {
    model::Inventory inventory(tx);
    doomed = tx.list(std::string(model::keys::kPrograms));
    std::erase_if(doomed, [&](const auto& each) {
      const model::Record& row = each.second;
      const auto shutdown = inventory.status(row.name).shutdown_since({row.number("OfComputer"), row.number("OfNode")});
      return shutdown == model::ShutdownKind::None ||
             (shutdown == model::ShutdownKind::Graceful && row.number("Grace") != 0);
    });
    return Status();
  });
  if (!read) return read;
  const auto deadline = std::chrono::steady_clock::now() + 30s;
  for (const auto& [key, row] : doomed)
    while (is_supervised(engine, key)) {
      if (std::chrono::steady_clock::now() > deadline)
        return cause::keep(
            Error::Timeout,
            "Computer " + row.name +
                " is down, but a program on it still runs. Check whether its clusctl process is stopped.");
      sleep_us(5'000);
    }
  return {};
}

}  // namespace clus::engine
