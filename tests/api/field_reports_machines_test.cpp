// Live migration, locked resources and disks, as public reports show them on Windows.
#include <chrono>
#include <thread>

#include "clusapi/resource_dll.h"
#include "control/control_fixture.hpp"
#include "failures.hpp"
#include "network_faults.hpp"

namespace clus::test {
namespace {

constexpr DWORD kLocked = ERROR_CLUSTER_RESOURCE_LOCKED_STATUS;
constexpr DWORD kNoneMapped = 1332;  // ERROR_NONE_MAPPED

// A virtual machine and its configuration, which run on N1.
class Machine : public ControlTest {
 protected:
  void SetUp() override {
    make();
    role_ = new_group("Role");
    configuration_ = new_resource(role_, "Configuration", "Virtual Machine Configuration");
    machine_ = new_resource(role_, "VM", "Virtual Machine");
    ASSERT_EQ(AddClusterResourceDependency(machine_.get(), configuration_.get()), kSuccess);
    ASSERT_EQ(OnlineClusterGroup(role_.get(), node("N1").get()), kSuccess);
  }

  static void fail_migrations(std::uint32_t times = faults::kAlways) {
    take_down("C1", {.name = "VM", .step = faults::Step::Migrate, .times = times, .status = from_win32(kNoneMapped)});
  }
  static void lock() { take_down("C1", {.name = "VM", .step = faults::Step::Lock}); }

  DWORD move(VM_RESDLL_CONTEXT type, DWORD flags = 0) const {
    std::string options = list({number("Virtual Machine", type)});
    return MoveClusterGroupEx(role_.get(), node("N2").get(), flags, reinterpret_cast<BYTE*>(options.data()),
                              static_cast<DWORD>(options.size()));
  }
  void drain(DWORD flags = CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR) const {
    const DWORD result = PauseClusterNodeEx(node("N1").get(), TRUE, flags, node("N2").get());
    EXPECT_TRUE(result == kSuccess || result == kPending) << result;
  }
  DWORD of_first_node(const char* property) const {
    return as<DWORD>(value_in(of(node("N1"), CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES), property));
  }
  DWORD failure_reason() const {
    return as<DWORD>(value_in(of(machine_, CLUSCTL_RESOURCE_GET_RO_PRIVATE_PROPERTIES), "MigrationFailureReason"));
  }
  std::string shown() const {
    return (state(role_) == ClusterGroupOnline ? "Online on " : "Not online on ") + owner(role_);
  }

  Group role_;
  Resource configuration_, machine_;
};

// https://github.com/Azure/AzureLocal-Supportability/blob/HEAD/TSG/Update/Live-migration-fails-with-No-mapping-between-account-names-and-security-IDs.md
TEST_F(Machine, a_failed_live_migration_fails_the_drain_and_a_quick_one_gets_around_it) {
  fail_migrations();
  drain();
  EXPECT_EQ(shown(), "Online on N1");
  EXPECT_EQ(of_first_node("NodeDrainStatus"), DWORD{NodeDrainStatusFailed});
  EXPECT_EQ(failure_reason(), kNoneMapped);

  ASSERT_EQ(of(machine_, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, list({number("DefaultMoveType", 1)})).error,
            DWORD{ERROR_RESOURCE_PROPERTIES_STORED});
  drain();
  EXPECT_EQ(shown(), "Online on N2");
  EXPECT_EQ(of_first_node("NodeDrainStatus"), DWORD{NodeDrainStatusCompleted});
  EXPECT_EQ(failure_reason(), 0U);
}

TEST_F(Machine, a_forced_drain_moves_what_cannot_migrate) {
  fail_migrations();
  drain(0);
  EXPECT_EQ(owner(role_), "N2");
}

TEST_F(Machine, a_drain_does_not_migrate_a_low_priority_live) {
  fail_migrations();
  set(role_, "Priority", 1'000);
  drain();
  EXPECT_EQ(shown(), "Online on N2");
}

TEST_F(Machine, only_a_live_move_meets_the_fault) {
  fail_migrations();
  EXPECT_EQ(move(VmResdllContextLiveMigration), kPending);
  EXPECT_EQ(shown(), "Online on N1");
  EXPECT_EQ(failure_reason(), kNoneMapped);
  EXPECT_EQ(move(VmResdllContextSave), kSuccess);
  EXPECT_EQ(shown(), "Online on N2");
}

TEST_F(Machine, a_second_live_migration_can_succeed) {
  fail_migrations(1);
  EXPECT_EQ(move(VmResdllContextLiveMigration), kPending);
  EXPECT_EQ(move(VmResdllContextLiveMigration), kSuccess);
  EXPECT_EQ(shown(), "Online on N2");
  EXPECT_EQ(failure_reason(), 0U);
}

// https://documentation.arcserve.com/Arcserve-UDP/Available/10.0/JPN/Bookshelf_Files/HTML/SolG/UDPSolnGuide/udp_trblsht_bakup_job_complet_bt_vm_locked.htm
TEST_F(Machine, cannot_be_migrated_while_a_backup_locks_it) {
  const auto statuses = [&] {
    return std::pair{as<DWORD>(value_in(of(machine_, CLUSCTL_RESOURCE_GET_RO_COMMON_PROPERTIES), "StatusInformation")),
                     as<DWORD>(value_in(of(role_, CLUSCTL_GROUP_GET_RO_COMMON_PROPERTIES), "StatusInformation"))};
  };
  lock();
  EXPECT_EQ(statuses(), (std::pair<DWORD, DWORD>{CLUSRES_STATUS_LOCKED_MODE, CLUSGRP_STATUS_LOCKED_MODE}));
  EXPECT_EQ(move(VmResdllContextLiveMigration), kLocked);
  EXPECT_NE(cause().find("\"VM\" is locked"), std::string::npos);
  ASSERT_TRUE(repair("C1"));
  EXPECT_EQ(statuses(), (std::pair<DWORD, DWORD>{0, 0}));
  EXPECT_EQ(move(VmResdllContextLiveMigration), kSuccess);
}

TEST_F(Machine, a_lock_refuses_commands_unless_they_ignore_it) {
  lock();
  EXPECT_EQ(OfflineClusterGroup(role_.get()), kLocked);
  EXPECT_EQ(OfflineClusterResource(machine_.get()), kLocked);
  EXPECT_EQ(OfflineClusterResource(configuration_.get()), kLocked);
  EXPECT_EQ(ChangeClusterResourceGroup(machine_.get(), new_group("Other").get()), kLocked);
  EXPECT_EQ(move(VmResdllContextSave, CLUSAPI_GROUP_MOVE_IGNORE_RESOURCE_STATUS), kSuccess);
  EXPECT_EQ(shown(), "Online on N2");
  EXPECT_EQ(OfflineClusterGroupEx(role_.get(), CLUSAPI_GROUP_OFFLINE_IGNORE_RESOURCE_STATUS, nullptr, 0), kSuccess);
  EXPECT_EQ(OnlineClusterGroup(role_.get(), nullptr), kLocked);
  EXPECT_EQ(OnlineClusterResource(machine_.get()), kLocked);
  EXPECT_EQ(OnlineClusterResourceEx(machine_.get(), CLUSAPI_RESOURCE_ONLINE_IGNORE_RESOURCE_STATUS, nullptr, 0),
            kSuccess);
  EXPECT_EQ(OfflineClusterResourceEx(machine_.get(), CLUSAPI_RESOURCE_OFFLINE_IGNORE_RESOURCE_STATUS, nullptr, 0),
            kSuccess);
}

TEST_F(Machine, a_queued_move_waits_for_the_lock) {
  lock();
  EXPECT_EQ(move(VmResdllContextLiveMigration, CLUSAPI_GROUP_MOVE_QUEUE_ENABLED), kPending);
  EXPECT_EQ(shown(), "Online on N1");
  ASSERT_TRUE(repair("C1"));
  EXPECT_EQ(shown(), "Online on N2");
}

TEST_F(Machine, a_lock_fails_a_drain_but_not_a_failover) {
  set(role_, "ResiliencyPeriod", 0);
  lock();
  drain();
  EXPECT_EQ(shown(), "Online on N1");
  EXPECT_EQ(of_first_node("NodeDrainStatus"), DWORD{NodeDrainStatusFailed});
  lose("N1");
  EXPECT_EQ(state(role_), ClusterGroupOnline);
  EXPECT_NE(owner(role_), "N1");
}

class DescribedDisk : public ControlTest {
 protected:
  void SetUp() override {
    configure(R"({"timeouts": {"online_ms": 0, "offline_ms": 0},
                  "disks": [{"signature": 1, "size": 10737418240, "free": 4096, "label": "Data"}]})");
    make();
    disk_ = resource("Cluster Disk 1");
  }

  // "Data: 4096 of 10239 MiB"
  std::string shown() const {
    const auto partition = as<CLUS_PARTITION_INFO_EX>(
        values(of(disk_, CLUSCTL_RESOURCE_STORAGE_GET_DISK_INFO_EX)).at(CLUSPROP_SYNTAX_PARTITION_INFO_EX));
    return narrow(partition.szVolumeLabel) + ": " + std::to_string(partition.FreeSizeInBytes.QuadPart) + " of " +
           std::to_string(partition.TotalSizeInBytes.QuadPart >> 20) + " MiB";
  }
  DWORD change(const model::ListedProperty& property) const {
    return of(disk_, CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES, list({property})).error;
  }

  Resource disk_;
};

TEST_F(DescribedDisk, has_the_space_of_its_configuration_until_a_property_overrides_it) {
  EXPECT_EQ(shown(), "Data: 4096 of 10239 MiB");
  change(number("SimulatedFreeSpace", 0));
  change(text("SimulatedLabel", "Logs"));
  EXPECT_EQ(shown(), "Logs: 0 of 10239 MiB");
  change(number("SimulatedSize", 3 << 20));
  change(text("SimulatedFreeSpace", "5000000000"));
  EXPECT_EQ(shown(), "Logs: 2097152 of 2 MiB");
}

TEST_F(DescribedDisk, refuses_what_no_disk_has) {
  EXPECT_EQ(change(number("SimulatedSize", 512)), kWrong);
  EXPECT_NE(cause().find("SimulatedSize"), std::string::npos);
  EXPECT_EQ(change(text("SimulatedFreeSpace", "much")), kWrong);
  EXPECT_EQ(change(text("SimulatedLabel", std::string(33, 'x').c_str())), kWrong);
  EXPECT_EQ(shown(), "Data: 4096 of 10239 MiB");
}

// MS-CMRP 3.1.4.3.1.42
TEST_F(DescribedDisk, is_not_checked_during_maintenance) {
  const auto maintain = [&](BOOL on) {
    EXPECT_EQ(of(disk_, CLUSCTL_RESOURCE_SET_MAINTENANCE_MODE, bytes_from(CLUS_MAINTENANCE_MODE_INFO{on})).error,
              kSuccess);
  };
  set(disk_, "LooksAlivePollInterval", 10);
  set(disk_, "RestartAction", 0);
  maintain(TRUE);
  take_down("C1", {.name = "Cluster Disk 1", .step = faults::Step::Health, .status = Error::GenFailure});
  std::this_thread::sleep_for(std::chrono::milliseconds(50));
  EXPECT_EQ(state(disk_), ClusterResourceOnline);
  maintain(FALSE);
  std::this_thread::sleep_for(std::chrono::milliseconds(50));
  EXPECT_EQ(state(disk_), ClusterResourceFailed);
}

}  // namespace
}  // namespace clus::test
