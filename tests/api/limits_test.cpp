// The limits of docs/reference/limits.md: each takes its largest size, and refuses the next with a cause that names it.
#include "control/control_fixture.hpp"
#include "failures.hpp"
#include "registry_fixture.hpp"

namespace clus::test {
namespace {

constexpr std::size_t kMebibyte = std::size_t{1} << 20U;
constexpr DWORD kTooMuch = ERROR_NO_SYSTEM_RESOURCES, kNoName = ERROR_INVALID_NAME;

// Each function tries one thing of the size `n`, and returns the error of the first call that fails.
class Sizes : public ControlTest {
 public:
  DWORD key_name(std::size_t n) { return code(create_error(key(), std::string(n, 'k'))); }
  DWORD depth(std::size_t n) { return code(create_error(key(), path_of(n - 1, "k"))); }  // the key itself is one level
  DWORD path(std::size_t n) {
    const LONG error = open_error(key(), path_of(256, std::string(127, 'k')).append(n - 32'767, 'k'));
    return error == kNoValue ? kSuccess : code(error);
  }
  DWORD value_name(std::size_t n) { return test::set(key(), std::string(n, 'v'), "1"); }
  DWORD value_name_without_an_end(std::size_t n) { return value_name(n == 16'383 ? n : 40'000); }
  DWORD data(std::size_t n) { return test::set(key(), "v", std::string(n, 'x')); }

  DWORD commands(std::size_t n) {
    return batch(n, [](const Batch& all, std::size_t) { return add(all, CLUSREG_DELETE_VALUE, "v"); });
  }
  DWORD value_name_in_a_batch(std::size_t n) {
    return batch(1, [&](const Batch& all, std::size_t) { return add(all, CLUSREG_SET_VALUE, std::string(n, 'v')); });
  }
  DWORD data_in_a_batch(std::size_t n) {
    return batch(1,
                 [&](const Batch& all, std::size_t) { return add(all, CLUSREG_SET_VALUE, "v", std::string(n, 'x')); });
  }
  DWORD batch_bytes(std::size_t n) {
    return batch(2, [&](const Batch& all, std::size_t i) {
      return add(all, CLUSREG_SET_VALUE, std::to_string(i), std::string((n + i) / 2 - 1, 'x'));
    });
  }
  // All are deleted again, so that the transaction has room for them.
  DWORD new_keys(std::size_t n) {
    constexpr std::size_t kLevels = 8;
    return batch((n + kLevels - 1) / kLevels, [&](const Batch& all, std::size_t i) {
      const LONG error = add(all, CLUSREG_CREATE_KEY, path_of(std::min(kLevels, n - i * kLevels), "k"));
      return error == kOk ? add(all, CLUSREG_DELETE_KEY, "k") : error;
    });
  }
  DWORD conditions(std::size_t n) {
    EXPECT_EQ(data(kMebibyte - 1), kSuccess);  // the path of the key has the last byte
    return batch(n, [](const Batch& all, std::size_t) { return add(all, CLUSREG_CONDITION_EXISTS, "v"); });
  }

  DWORD reads(std::size_t n) { return read(key(), n, "v"); }
  DWORD names_to_read(std::size_t n) {
    HREGREADBATCH all = nullptr;
    EXPECT_EQ(ClusterRegCreateReadBatch(key(), &all), kOk);
    const Text name = wide(std::string(16'384, 'v'));
    LONG error = kOk;
    for (std::size_t i = 0; i < n && error == kOk; ++i)
      error = ClusterRegReadBatchAddCommand(all, nullptr, name.c_str());
    // With the path of the key before each name, they are too many for the close in any case.
    HREGREADBATCHREPLY reply = nullptr;
    EXPECT_EQ(code(ClusterRegCloseReadBatch(all, &reply)), kTooMuch);
    return code(error);
  }
  DWORD reply(std::size_t n) {
    EXPECT_EQ(data(kMebibyte), kSuccess);
    return read(key(), n, "v");
  }
  DWORD reply_with_defaults(std::size_t n) {
    const Resource made = new_resource(new_group("G" + std::to_string(n)), "R" + std::to_string(n));
    const Key own(GetClusterResourceKey(made.get(), KEY_ALL_ACCESS));
    const Key parameters = opened(own.get(), "Parameters");
    EXPECT_EQ(test::set(parameters.get(), "v", std::string(kMebibyte, 'x')), kSuccess);
    return read(parameters.get(), n, "v", "missing");
  }

  DWORD text_of_a_caller(std::size_t n) {
    const Group found(OpenClusterGroup(cluster_.get(), wide(std::string(n, 'g')).c_str()));
    return GetLastError() == ERROR_GROUP_NOT_FOUND ? kSuccess : GetLastError();
  }
  DWORD expression(std::size_t n) {
    const Resource made = new_resource(new_group("G" + std::to_string(n)), "R" + std::to_string(n));
    return SetClusterResourceDependencyExpression(made.get(), wide(std::string(n, ' ')).c_str());
  }
  DWORD cluster_name(std::size_t n) { return create(std::string(n, 'c'), {"M1"}) ? kSuccess : GetLastError(); }
  DWORD nodes(std::size_t n) { return create("C2", numbered("M", n)) ? kSuccess : GetLastError(); }
  DWORD nodes_of_kit(std::size_t n) {
    kit_.emplace();
    return nodes(n);
  }
  std::optional<AsTestKit> kit_;
  DWORD addresses(std::size_t n) {
    Request request("C2", {"M1"}, std::vector<Address>(n, {"10.0.0.10", 24}));
    return create(request) ? kSuccess : GetLastError();
  }
  DWORD configuration(std::size_t n) {
    key_.reset();  // open handles keep the configuration that they have
    cluster_.reset();
    configure("{}" + std::string(n - 2, ' '));
    return open("C1") ? kSuccess : GetLastError();
  }
  DWORD rows(std::size_t n) {
    return batch(
        n / 2, [](const Batch& all, std::size_t i) { return add(all, CLUSREG_CREATE_KEY, std::to_string(i) + "\\k"); });
  }
  DWORD key_of_an_object(std::size_t n) {
    const Key own(GetClusterGroupKey(new_group("G" + std::to_string(n)).get(), KEY_ALL_ACCESS));
    DWORD error = kSuccess;
    for (std::size_t i = 0; i < 2 && error == kSuccess; ++i)
      error = test::set(own.get(), std::to_string(i), std::string(n * kMebibyte / 2, 'x'));
    return error;
  }
  DWORD object_name(std::size_t n) {
    const Group made(CreateClusterGroup(cluster_.get(), wide(std::string(n, 'g')).c_str()));
    return made ? kSuccess : GetLastError();
  }
  DWORD type_name(std::size_t n) {
    const Text name = wide(std::string(n, 't'));
    return CreateClusterResourceType(cluster_.get(), name.c_str(), name.c_str(), wide("t.dll").c_str(), 1, 1);
  }
  DWORD chain(std::size_t n) {
    const Group all = new_group("G" + std::to_string(n));
    Resource last;
    for (const std::string& name : numbered("R" + std::to_string(n) + "-", n)) {
      Resource next = new_resource(all, name);
      if (const DWORD error = last ? AddClusterResourceDependency(next.get(), last.get()) : kSuccess) return error;
      last = std::move(next);
    }
    return kSuccess;
  }
  DWORD property_name(std::size_t n) { return set_private({number(std::string(n, 'p').c_str(), 1)}); }
  DWORD property_data(std::size_t n) {
    return set_private({{"p", {{CLUSPROP_SYNTAX_LIST_VALUE_BINARY, std::string(n, 'x')}}}});
  }
  DWORD properties(std::size_t n) {
    std::vector<model::ListedProperty> all;
    for (const std::string& name : numbered("p", n)) all.push_back({name, {{CLUSPROP_SYNTAX_LIST_VALUE_BINARY, ""}}});
    return set_private(all);
  }
  DWORD input(std::size_t n) { return of_cluster(CLUSCTL_CLUSTER_SET_PRIVATE_PROPERTIES, std::string(n, '\0')).error; }
  DWORD listed_properties(std::size_t n) {
    Text names;
    for (std::size_t i = 0; i < n; ++i) names += wide("Priority") + WCHAR{0};
    const auto cb = static_cast<DWORD>((names.size() + 1) * sizeof(WCHAR));
    HGROUPENUMEX all = ClusterGroupOpenEnumEx(cluster_.get(), names.c_str(), cb, nullptr, 0, 0);
    return all ? ClusterGroupCloseEnumEx(all) : GetLastError();
  }

 protected:
  void SetUp() override {
    make();
    key_ = created(Key(GetClusterKey(cluster_.get(), KEY_ALL_ACCESS)).get(), "A");
  }

 private:
  HKEY key() const { return key_.get(); }
  static DWORD code(LONG error) { return static_cast<DWORD>(error); }

  static std::string path_of(std::size_t levels, const std::string& name) {
    std::string whole = name;
    for (std::size_t i = 1; i < levels; ++i) whole += '\\' + name;
    return whole;
  }

  DWORD batch(std::size_t steps, const std::function<LONG(const Batch&, std::size_t)>& step) {
    Batch all = batch_on(key());
    for (std::size_t i = 0; i < steps; ++i)
      if (const LONG error = step(all, i)) return code(error);
    return code(commit(std::move(all)));
  }

  // Reads one value so many times, and before that the value `first`, if any.
  static DWORD read(HKEY from, std::size_t times, const char* value, const char* first = nullptr) {
    HREGREADBATCH all = nullptr;
    EXPECT_EQ(ClusterRegCreateReadBatch(from, &all), kOk);
    LONG added = first ? ClusterRegReadBatchAddCommand(all, nullptr, wide(first).c_str()) : kOk;
    for (std::size_t i = 0; i < times && added == kOk; ++i)
      added = ClusterRegReadBatchAddCommand(all, nullptr, wide(value).c_str());
    HREGREADBATCHREPLY answers = nullptr;
    const LONG closed = ClusterRegCloseReadBatch(all, &answers);
    if (closed == kOk) ClusterRegCloseReadBatchReply(answers);
    return code(added == kOk ? closed : added);
  }

  DWORD set_private(const std::vector<model::ListedProperty>& all) const {
    return of_cluster(CLUSCTL_CLUSTER_SET_PRIVATE_PROPERTIES, list(all)).error;
  }

  Key key_;
};

enum class Tried {
  Both,
  Past,      // to reach the limit takes seconds
  Embedded,  // on a site the fixture writes the configuration file anew
};

struct SizeRow {
  const char* name;
  DWORD (Sizes::*attempt)(std::size_t);
  std::size_t most;
  DWORD error;
  const char* cause;
  Tried tried = Tried::Both;
};

void PrintTo(const SizeRow& row, std::ostream* out) { *out << row.name; }

// clang-format off
const SizeRow kSizeRows[] = {
    {"name_of_a_key", &Sizes::key_name, 255, kWrong, "name of a key has more than 255 characters"},
    {"depth_of_keys", &Sizes::depth, 512, kWrong, "more than 512 levels"},
    {"path_of_a_key", &Sizes::path, 32'767, kNoName, "more than 32,767 characters"},
    {"name_of_a_value", &Sizes::value_name, 16'383, kWrong, "name of a value has more than 16,383 characters"},
    {"name_of_a_value_that_is_not_read_to_its_end", &Sizes::value_name_without_an_end, 16'383, kNoName, "16,383"},
    {"data_of_a_value", &Sizes::data, 4 * kMebibyte, kTooMuch, "data of a value has more than 4 MiB"},
    {"commands_of_a_batch", &Sizes::commands, 16'000, kTooMuch, "more than 16,000 commands"},
    {"name_of_a_value_in_a_batch", &Sizes::value_name_in_a_batch, 16'383, kWrong, "more than 16,383 characters"},
    {"data_of_a_value_in_a_batch", &Sizes::data_in_a_batch, 4 * kMebibyte, kTooMuch, "more than 4 MiB"},
    {"bytes_of_a_batch", &Sizes::batch_bytes, 6 * kMebibyte, kTooMuch, "more than 6 MiB"},
    {"keys_that_a_batch_makes", &Sizes::new_keys, 16'384, kTooMuch, "creates more than 16,384 keys"},
    {"what_conditions_read", &Sizes::conditions, 64, kTooMuch, "conditions read have more than 64 MiB"},
    {"commands_of_a_read_batch", &Sizes::reads, 8'000, kTooMuch, "more than 8,000 commands"},
    {"names_of_a_read_batch", &Sizes::names_to_read, 512, kTooMuch, "names of the read batch have more than 8 MiB"},
    {"reply_of_a_read_batch", &Sizes::reply, 64, kTooMuch, "read batch has more than 64 MiB"},
    {"reply_of_a_read_batch_of_private_properties", &Sizes::reply_with_defaults, 64, kTooMuch, "more than 64 MiB"},
    {"any_other_text", &Sizes::text_of_a_caller, 1'024, kNoName, "more than 1,024 characters"},
    {"dependency_expression", &Sizes::expression, 32'767, kNoName, "more than 32,767 characters"},
    {"name_of_a_cluster", &Sizes::cluster_name, 63, kNoName, "more than 63 characters"},
    {"nodes_of_a_create", &Sizes::nodes, 64, ERROR_CLUSTER_TOO_MANY_NODES, "more than 64 nodes"},
    {"nodes_of_the_test_kit", &Sizes::nodes_of_kit, 16'000, ERROR_CLUSTER_TOO_MANY_NODES, "more than 16000 nodes", Tried::Past},
    {"addresses_of_a_create", &Sizes::addresses, 1'024, kWrong, "cIpEntries: more than 1024", Tried::Past},
    {"configuration_file", &Sizes::configuration, kMebibyte, ERROR_BAD_CONFIGURATION, "than 1 MiB", Tried::Embedded},
    {"rows_of_a_change", &Sizes::rows, 16'383, kTooMuch, "writes more than 16,384 rows", Tried::Past},
    {"mebibytes_of_a_change", &Sizes::key_of_an_object, 7, kTooMuch, "writes more than 8 MiB"},
    {"name_of_an_object", &Sizes::object_name, 260, kNoName, "more than 260 characters"},
    {"name_of_a_type", &Sizes::type_name, 255, kNoName, "more than 255 characters"},
    {"chain_of_dependencies", &Sizes::chain, 100, ERROR_DEPENDENCY_TREE_TOO_COMPLEX, "more than 100 resources"},
    {"name_of_a_property", &Sizes::property_name, 16'383, kWrong, "more than 16,383 characters"},
    {"data_of_a_property", &Sizes::property_data, 4 * kMebibyte, kWrong, "more than 4 MiB"},
    {"properties_of_a_list", &Sizes::properties, 16'000, kTooMuch, "more than 16,000 properties"},
    {"input_of_a_control_code", &Sizes::input, 16 * kMebibyte, kTooMuch, "more than 16 MiB"},
    {"properties_of_an_enumeration", &Sizes::listed_properties, 256, kWrong, "more than 256 names"},
};
// clang-format on

class Limit : public Sizes, public testing::WithParamInterface<SizeRow> {};

TEST_P(Limit, is_reached_and_named_when_it_is_exceeded) {
  const SizeRow& row = GetParam();
  if (row.tried == Tried::Embedded && on_site())
    GTEST_SKIP() << "not applicable: the row is tried on a state folder only";
  EXPECT_EQ((this->*row.attempt)(row.most + 1), row.error);
  EXPECT_NE(cause().find(row.cause), std::string::npos) << cause();
  if (row.tried == Tried::Past) return;
  EXPECT_EQ((this->*row.attempt)(row.most), kSuccess) << cause();
}

INSTANTIATE_TEST_SUITE_P(Each, Limit, testing::ValuesIn(kSizeRows), [](const auto& row) { return row.param.name; });

}  // namespace
}  // namespace clus::test
