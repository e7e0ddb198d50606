// Keys, values and security of the registry, each call one transaction.
#include "model/registry/registry.hpp"

#include "../registry_fixture.hpp"
#include "model/top/enumerate.hpp"
#include "model/registry/read.hpp"
#include "model/state/objects/key_values.hpp"
#include "model/state/objects/object_names.hpp"

namespace clus::model::registry {
namespace {

using namespace test;
using namespace std::string_literals;

// ---- paths --------------------------------------------------------------------------------------------------------

struct PathRow {
  const char* name;
  std::string base, subkey;
  Error error;
  std::string path;
};

std::string levels(std::size_t count) {
  std::string path = "k";
  for (std::size_t i = 1; i < count; ++i) path += "\\k";
  return path;
}

const PathRow kPaths[] = {
    {"empty_is_the_key_itself", "A\\B", "", Error::None, "A\\B"},
    {"empty_below_the_root_is_the_root", "", "", Error::None, ""},
    {"one_level", "A", "b", Error::None, "A\\b"},
    {"of_the_root_has_no_backslash_in_front", "", "b", Error::None, "b"},
    {"many_levels", "A", "b\\c\\d", Error::None, "A\\b\\c\\d"},
    {"one_backslash_at_the_end_is_nothing", "A", "b\\", Error::None, "A\\b"},
    {"two_at_the_end_are_an_empty_name", "A", "b\\\\", Error::BadPathname, {}},
    {"begins_with_a_backslash", "A", "\\b", Error::BadPathname, {}},
    {"is_a_backslash", "A", "\\", Error::BadPathname, {}},
    {"has_an_empty_name_inside", "A", "b\\\\c", Error::BadPathname, {}},
    {"has_a_control_character", "A", "b\x01", Error::InvalidName, {}},
    {"has_a_line_end_in_a_later_name", "A", "b\\c\n", Error::InvalidName, {}},
    {"blanks_dots_and_slashes_are_letters", "", " .\\a/b*?", Error::None, " .\\a/b*?"},
    {"name_of_the_greatest_length", "", std::string(kMaxKeyName, 'n'), Error::None, std::string(kMaxKeyName, 'n')},
    {"name_too_long", "", std::string(kMaxKeyName + 1, 'n'), Error::InvalidParameter, {}},
    {"length_is_in_characters_not_bytes", "", "x\\" + std::string(253, 'n') + "\U0001F600", Error::None,
     "x\\" + std::string(253, 'n') + "\U0001F600"},
    {"a_character_beyond_the_first_plane_is_two", "", std::string(254, 'n') + "\U0001F600", Error::InvalidParameter, {}},
    {"as_deep_as_may_be", "", levels(kMaxDepth), Error::None, levels(kMaxDepth)},
    {"too_deep", "", levels(kMaxDepth + 1), Error::InvalidParameter, {}},
    {"too_deep_with_the_key_above", levels(kMaxDepth), "k", Error::InvalidParameter, {}},
};

class SubkeyPath : public testing::TestWithParam<PathRow> {};
TEST_P(SubkeyPath, is) {
  const auto path = subkey_path(GetParam().base, GetParam().subkey);
  EXPECT_EQ(path.error(), GetParam().error);
  if (path) {
    EXPECT_EQ(*path, GetParam().path);
  }
}
INSTANTIATE_TEST_SUITE_P(rows, SubkeyPath, testing::ValuesIn(kPaths), [](const auto& row) { return row.param.name; });

// ---- keys ---------------------------------------------------------------------------------------------------------

using RegistryKey = RegistryTest;

TEST_F(RegistryKey, root_of_a_cluster_that_is_not_there_is_not_opened) {
  EXPECT_EQ(open_root(context_, "no cluster").error(), Error::RpcServerUnavailable);
}

TEST_F(RegistryKey, that_is_not_there_is_not_found) {
  EXPECT_EQ(open_error("Nowhere"), Error::FileNotFound);
  EXPECT_EQ(open_error("Nowhere\\below"), Error::FileNotFound);
}

TEST_F(RegistryKey, is_found_in_any_case) {
  made("Gr\u00f6\u00dfe\\B");
  EXPECT_EQ(open_error("GR\u00d6\u00dfE\\b"), Error::None);
  EXPECT_EQ(open_error("groups"), Error::None);
}

TEST_F(RegistryKey, with_an_empty_subkey_is_itself) {
  const Key key = made("A\\B");
  const auto again = open(context_, key, "");
  ASSERT_TRUE(again);
  EXPECT_EQ(again->path, "A\\B");
  EXPECT_EQ(again->created, key.created);
  const auto created = create(context_, key, "");
  ASSERT_TRUE(created);
  EXPECT_FALSE(created->is_new);
}

TEST_F(RegistryKey, is_made_with_all_above_it) {
  const auto first = create(context_, root(), "A\\B\\C");
  ASSERT_TRUE(first);
  EXPECT_TRUE(first->is_new);
  EXPECT_EQ(subkeys_of(made("A")), (Names{"B"}));
  EXPECT_EQ(subkeys_of(made("a\\b")), (Names{"C"}));
  const auto second = create(context_, root(), "a\\b\\c");
  ASSERT_TRUE(second);
  EXPECT_FALSE(second->is_new);
  EXPECT_EQ(second->key.created, first->key.created);
}

TEST_F(RegistryKey, keeps_the_spelling_of_its_maker) {
  made("Alpha\\Beta");
  made("ALPHA\\BETA");
  EXPECT_EQ(subkeys_of(made("alpha")), (Names{"Beta"}));
}

TEST_F(RegistryKey, is_not_made_with_a_name_that_is_none) {
  const auto before = stored_keys();
  EXPECT_EQ(create(context_, root(), "A\\\\B").error(), Error::BadPathname);
  EXPECT_EQ(create(context_, root(), "A\\b\x02").error(), Error::InvalidName);
  EXPECT_EQ(create(context_, root(), levels(kMaxDepth + 1)).error(), Error::InvalidParameter);
  EXPECT_EQ(stored_keys(), before);
}

TEST_F(RegistryKey, as_deep_as_may_be_is_made_and_removed) {
  const Key deepest = made(levels(kMaxDepth));
  EXPECT_EQ(set(deepest, "v", "1"), Error::None);
  EXPECT_EQ(get(deepest, "v"), "1");
  EXPECT_EQ(remove(context_, deepest, "").error(), Error::None);
}

TEST_F(RegistryKey, of_an_object_comes_with_the_object_only) {
  for (const char* path : {"Groups\\new", "Resources\\new", "Nodes\\9", "Networks\\new", "NetworkInterfaces\\new",
                           "ResourceTypes\\new", "GroupSets\\new", "nodes\\9\\Parameters"})
    EXPECT_EQ(create(context_, root(), path).error(), Error::AccessDenied) << path;
  for (const char* path : {"Nodes\\1\\Mine", "Resources\\" , "Checkpoints\\x", "Dependencies\\x", "Quorum\\x", "Mine\\Groups\\x"})
    EXPECT_EQ(create(context_, root(), path).error(), Error::None) << path;
}

TEST_F(RegistryKey, of_the_cluster_itself_is_not_removed) {
  const Key group = made("Groups\\" + plan_.storage_group_id);
  ASSERT_TRUE(subkeys_of(group).empty());
  for (const std::string& path : {""s, "Quorum"s, "checkpoints"s, "Nodes\\1"s, "Groups\\" + plan_.storage_group_id})
    EXPECT_EQ(remove(context_, root(), path).error(), Error::AccessDenied) << path;
  const Key below = made(group, "Mine");
  EXPECT_EQ(remove(context_, below, "").error(), Error::None) << "what others have put below is theirs";
}

TEST_F(RegistryKey, is_removed_once) {
  const Key key = made("A");
  EXPECT_EQ(remove(context_, root(), "a").error(), Error::None);
  EXPECT_EQ(remove(context_, root(), "A").error(), Error::FileNotFound);
  EXPECT_EQ(open_error("A"), Error::FileNotFound);
}

TEST_F(RegistryKey, with_subkeys_is_not_removed) {
  made("A\\B");
  EXPECT_EQ(remove(context_, root(), "A").error(), Error::AccessDenied);
  EXPECT_EQ(remove(context_, root(), "A\\B").error(), Error::None);
  EXPECT_EQ(remove(context_, root(), "A").error(), Error::None);
}

TEST_F(RegistryKey, takes_along_all_that_was_its_own_and_nothing_else) {
  const auto before = stored_keys();
  for (const char* other : {"AB", "A B", "A.B", "A!", "A~", "Z\\A"}) {
    const Key key = made(other);
    set(key, "large", std::string(3'000, 'x'));
    EXPECT_EQ(protect(key, "sd"), Error::None);
  }
  const auto others = stored_keys();
  const Key key = made("A");
  for (int i = 0; i < 5; ++i) ASSERT_EQ(set(key, "v" + std::to_string(i), std::string(1'000, 'x')), Error::None);
  ASSERT_EQ(protect(key, "sd"), Error::None);
  ASSERT_GT(values_apart(key), 0u);
  EXPECT_EQ(remove(context_, root(), "A").error(), Error::None);
  EXPECT_EQ(stored_keys(), others);
  EXPECT_LT(before.size(), others.size());
}

// One that was deleted and made again is another.
TEST_F(RegistryKey, that_is_no_more_says_so_whatever_is_asked_of_it) {
  const Key old = made("A");
  ASSERT_EQ(remove(context_, root(), "A").error(), Error::None);
  for (const bool again : {false, true}) {
    SCOPED_TRACE(again);
    if (again) made("A\\B");
    EXPECT_EQ(open(context_, old, "").error(), Error::KeyDeleted);
    EXPECT_EQ(open(context_, old, "B").error(), Error::KeyDeleted);
    EXPECT_EQ(create(context_, old, "").error(), Error::KeyDeleted);
    EXPECT_EQ(create(context_, old, "C").error(), Error::KeyDeleted);
    EXPECT_EQ(remove(context_, old, "B").error(), Error::KeyDeleted);
    EXPECT_EQ(set(old, "v", "1"), Error::KeyDeleted);
    EXPECT_EQ(unset(old, "v"), Error::KeyDeleted);
    EXPECT_EQ(security(context_, old).error(), Error::KeyDeleted);
    EXPECT_EQ(protect(old, "sd"), Error::KeyDeleted);
    EXPECT_EQ(commit(old, {value_set("v", "1")}), Error::KeyDeleted);
    EXPECT_EQ(failed_, -1);
    EXPECT_EQ(read_all(context_, old, {{"", "v"}}).error(), Error::KeyDeleted);
    KeyReader reader(old);
    EXPECT_EQ(reader.value(context_, "v").error(), Error::KeyDeleted);
    EXPECT_EQ(reader.value_at(context_, 0).error(), Error::KeyDeleted);
    EXPECT_EQ(reader.subkey_at(context_, 0).error(), Error::KeyDeleted);
    EXPECT_EQ(reader.summary(context_).error(), Error::KeyDeleted);
  }
}

TEST_F(RegistryKey, of_a_cluster_that_is_still_being_created_changes_nothing) {
  const Plan plan = plan_of("C2", {"N5"});
  ASSERT_EQ(reserve(context_, plan).error(), Error::None);
  EXPECT_EQ(open_root(context_, plan.cluster_id).error(), Error::RpcServerUnavailable);
  ASSERT_EQ(form(context_, plan, all_up(plan)).error(), Error::None);
  const auto key = open_root(context_, plan.cluster_id);
  ASSERT_TRUE(key);
  EXPECT_EQ(set(*key, "v", "1"), Error::InvalidState);
  EXPECT_EQ(create(context_, *key, "A").error(), Error::InvalidState);
  EXPECT_EQ(commit(*key, {value_set("v", "1")}), Error::InvalidState);
}

TEST_F(RegistryKey, of_a_cluster_that_is_no_more_changes_nothing) {
  const Key key = made("A");
  ASSERT_EQ(condemn(context_, id(), "attempt").error(), Error::None);
  EXPECT_EQ(set(key, "v", "1"), Error::RpcServerUnavailable);
  EXPECT_EQ(create(context_, root(), "B").error(), Error::RpcServerUnavailable);
  ASSERT_EQ(forget_condemned(context_, id(), "attempt").error(), Error::None);
  EXPECT_EQ(set(key, "v", "1"), Error::RpcServerUnavailable);
  EXPECT_EQ(commit(key, {value_set("v", "1")}), Error::RpcServerUnavailable);
  EXPECT_EQ(failed_, -1);
  EXPECT_EQ(open_root(context_, id()).error(), Error::RpcServerUnavailable);
  for (const auto& [stored, value] : everything()) EXPECT_FALSE(stored.starts_with(keys::all_of_cluster(id()))) << stored;
}

// ---- values -------------------------------------------------------------------------------------------------------

using RegistryValue = RegistryTest;

TEST_F(RegistryValue, is_what_was_set_last) {
  const Key key = made("A");
  EXPECT_EQ(get(key, "v"), "error 2");
  EXPECT_EQ(set(key, "v", "one"), Error::None);
  EXPECT_EQ(set(key, "V", "two", ValueType::Text), Error::None);
  const auto value = KeyReader(key).value(context_, "v");
  ASSERT_TRUE(value);
  EXPECT_EQ(**value, (Value{"v", ValueType::Text, "two"}));
  EXPECT_EQ(values_of(key), (Names{"v"}));
}

TEST_F(RegistryValue, may_be_empty_or_have_no_name) {
  const Key key = made("A");
  EXPECT_EQ(set(key, "", "default"), Error::None);
  EXPECT_EQ(set(key, "empty", ""), Error::None);
  EXPECT_EQ(get(key, ""), "default");
  EXPECT_EQ(get(key, "empty"), "");
  EXPECT_EQ(unset(key, ""), Error::None);
  EXPECT_EQ(get(key, ""), "error 2");
  EXPECT_EQ(values_of(key), (Names{"empty"}));
}

TEST_F(RegistryValue, may_have_any_type) {
  const Key key = made("A");
  for (const std::uint32_t type : {5u, 6u, 12u, 0xFFFFFFFFu}) {
    EXPECT_EQ(set(key, "v", "x", static_cast<ValueType>(type)), Error::None);
    EXPECT_EQ(static_cast<std::uint32_t>((*KeyReader(key).value(context_, "v"))->type), type);
  }
}

TEST_F(RegistryValue, is_removed_once) {
  const Key key = made("A");
  set(key, "v", "1");
  EXPECT_EQ(unset(key, "V"), Error::None);
  EXPECT_EQ(unset(key, "v"), Error::FileNotFound);
  EXPECT_EQ(get(key, "v"), "error 2");
}

TEST_F(RegistryValue, beyond_the_first_bytes_of_a_key_stands_apart) {
  const Key key = made("A");
  const std::size_t rest = kInlineBytes - encoded_size(record_of(key)) - encoded_size(Value{"a", ValueType::Binary, ""}) -
                           encoded_size(Value{"b", ValueType::Binary, ""});
  EXPECT_EQ(set(key, "a", std::string(rest / 2, 'a')), Error::None);
  EXPECT_EQ(set(key, "b", std::string(rest - rest / 2, 'b')), Error::None);
  EXPECT_FALSE(record_of(key).apart);
  EXPECT_EQ(encode(record_of(key)).size(), kInlineBytes);
  EXPECT_EQ(set(key, "d", ""), Error::None);                       // too much, by its name alone
  EXPECT_EQ(set(key, "C", "c"), Error::None);
  EXPECT_TRUE(record_of(key).apart);
  EXPECT_EQ(record_of(key).values.size(), 2u);
  EXPECT_EQ(values_apart(key), 2u);
  EXPECT_EQ(values_of(key), (Names{"a", "b", "C", "d"})) << "as they came, then by name";
  EXPECT_EQ(get(key, "c"), "c");
  EXPECT_EQ(get(key, "D"), "");
}

TEST_F(RegistryValue, stays_where_it_stands) {
  const Key key = made("A");
  set(key, "in", "1");
  set(key, "out", std::string(3'000, 'x'));
  ASSERT_EQ(values_apart(key), 1u);
  EXPECT_EQ(set(key, "IN", std::string(5'000, 'y')), Error::None);
  EXPECT_EQ(set(key, "OUT", "2"), Error::None);
  EXPECT_EQ(values_apart(key), 1u);
  EXPECT_EQ(record_of(key).values.size(), 1u);
  EXPECT_EQ(get(key, "in"), std::string(5'000, 'y'));
  EXPECT_EQ(get(key, "out"), "2");
  EXPECT_EQ(values_of(key).size(), 2u);
}

TEST_F(RegistryValue, that_stands_apart_is_removed_once) {
  const Key key = made("A");
  set(key, "in", "1");
  set(key, "out", std::string(3'000, 'x'));
  EXPECT_EQ(unset(key, "OUT"), Error::None);
  EXPECT_EQ(unset(key, "out"), Error::FileNotFound);
  EXPECT_EQ(get(key, "out"), "error 2");
  EXPECT_EQ(values_apart(key), 0u);
  EXPECT_EQ(set(key, "out", "again"), Error::None);
  EXPECT_EQ(get(key, "out"), "again");
}

TEST_F(RegistryValue, of_any_name_is_told_from_the_others) {
  const Key key = made("A");
  set(key, "fill", std::string(3'000, 'x'));
  const Names odd{"", "a\\b", "\x01", "a\x01""b", "a\nb", "\u00e4", ".", " ", "B\x01x"};
  for (const auto& name : odd) EXPECT_EQ(set(key, name, "of " + name), Error::None);
  const Key other = made("A\\B");
  EXPECT_EQ(set(other, "fill", std::string(3'000, 'x')), Error::None);
  EXPECT_EQ(set(other, "x", "below"), Error::None);
  for (const auto& name : odd) EXPECT_EQ(get(key, name), "of " + name);
  EXPECT_EQ(get(other, "x"), "below");
  EXPECT_EQ(values_of(key).size(), odd.size() + 1);
  EXPECT_EQ(subkeys_of(key), (Names{"B"}));
}

TEST_F(RegistryValue, has_limits) {
  const Key key = made("A");
  const std::string longest(kMaxValueName, 'n'), largest(kMaxData, 'x');
  EXPECT_EQ(set(key, longest, "1"), Error::None);
  EXPECT_EQ(get(key, longest), "1");
  EXPECT_EQ(set(key, longest + "n", "1"), Error::InvalidParameter);
  EXPECT_EQ(set(key, "v", largest), Error::None);
  EXPECT_EQ(set(key, "v", largest + "x"), Error::NoSystemResources);
  EXPECT_EQ(get(key, "v"), largest);
}

TEST_F(RegistryValue, moves_the_time_of_its_key_only) {
  const Key above = made("A"), key = made("A\\B");
  const auto time_of = [&](const Key& of) { return record_of(of).written_ms; };
  clock_.now_ms = 10'000;
  set(key, "v", "1");
  EXPECT_EQ(time_of(key), 10'000);
  EXPECT_EQ(time_of(above), 5'000);
  clock_.now_ms = 20'000;
  set(key, "large", std::string(3'000, 'x'));
  EXPECT_EQ(time_of(key), 20'000);
  clock_.now_ms = 30'000;
  unset(key, "large");
  EXPECT_EQ(time_of(key), 30'000);
  clock_.now_ms = 40'000;
  made("A\\C");
  EXPECT_EQ(time_of(above), 40'000);
  EXPECT_EQ(time_of(key), 30'000);
  clock_.now_ms = 50'000;
  EXPECT_EQ(remove(context_, key, "").error(), Error::None);
  EXPECT_EQ(time_of(above), 50'000);
}

// ---- values of objects --------------------------------------------------------------------------------------------

// What reads the objects of the cluster reads the records of their keys.
TEST_F(RegistryValue, of_an_object_never_stands_apart) {
  const std::string storage = "Groups\\" + plan_.storage_group_id;
  for (const std::string& path : {""s, "Quorum"s, storage, "Resources\\" + plan_.name_resource_id + "\\Parameters"}) {
    const Key key = made(path);
    EXPECT_EQ(set(key, "Description", std::string(3'000, 'x')), Error::None);
    EXPECT_EQ(set(key, "Large", std::string(3'000, 'x')), Error::None);
    EXPECT_EQ(values_apart(key), 0u) << path;
  }
  const Key group = made(storage), below = made(storage + "\\Mine");
  EXPECT_EQ(unset(group, "Name"), Error::None);
  EXPECT_EQ(set(group, "Name", "S\0t\0\0\0"s, ValueType::Text), Error::None);
  const auto found = find_object(context_, id(), ObjectKind::Group, "st");
  ASSERT_TRUE(found);
  ASSERT_TRUE(*found);
  EXPECT_EQ((*found)->name, plan_.storage_group_id);
  EXPECT_EQ(set(below, "Large", std::string(3'000, 'x')), Error::None);
  EXPECT_EQ(values_apart(below), 1u);
}

TEST_F(RegistryValue, by_which_the_cluster_finds_its_parts_is_left_to_the_functions_for_it) {
  const std::string group = "Groups\\" + plan_.core_group_id;
  for (const auto& [path, name] : {std::pair{""s, "CLUSTERName"s}, {"Nodes\\1"s, "nodename"s}, {group, "Contains"s}}) {
    const Key key = made(path);
    const std::string before = get(key, name);
    const ValueType type = name == "Contains" ? ValueType::TextList : ValueType::Text;
    EXPECT_EQ(set(key, name, "M\0\0\0"s, type), Error::AccessDenied) << name;
    EXPECT_EQ(unset(key, name), Error::AccessDenied) << name;
    EXPECT_EQ(set(key, name, before, type), Error::None) << name;
    int failed = -1;
    EXPECT_EQ(registry::commit_batch(context_, key, {{Command::DeleteValue, name, 0, {}}}, failed).error(), Error::AccessDenied);
    EXPECT_EQ(get(key, name), before);
  }
}

// ---- what happens in between --------------------------------------------------------------------------------------

using RegistryChange = RegistryTest;

TEST_F(RegistryChange, whose_answer_is_lost_happens_once) {
  const Key key = made("A");
  store_.lost_after = store_.commits + 1;
  EXPECT_EQ(set(key, "v", "1"), Error::None);
  EXPECT_EQ(get(key, "v"), "1");
  store_.lost_before = store_.commits + 1;
  EXPECT_EQ(set(key, "v", "2"), Error::None);
  EXPECT_EQ(get(key, "v"), "2");
  store_.lost_after = store_.commits + 1;
  const auto created = create(context_, root(), "B");
  ASSERT_TRUE(created);
  EXPECT_TRUE(created->is_new) << "it was this call that made it";
}

TEST_F(RegistryChange, of_another_in_between_is_not_lost) {
  const Key key = made("A");
  const Context other{inner(), random_, clock_};
  bool done = false;
  store_.before_commit = [&] {
    if (!std::exchange(done, true)) {
      ASSERT_TRUE(set_value(other, key, "theirs", 1, "1"));
    }
  };
  EXPECT_EQ(set(key, "ours", "1"), Error::None);
  EXPECT_EQ(values_of(key), (Names{"theirs", "ours"}));
  done = false;
  store_.before_commit = [&] {
    if (!std::exchange(done, true)) {
      ASSERT_TRUE(create(other, key, "B"));
    }
  };
  const auto created = create(context_, key, "B");
  ASSERT_TRUE(created);
  EXPECT_FALSE(created->is_new);
  done = false;
  store_.before_commit = [&] {
    if (!std::exchange(done, true)) {
      ASSERT_TRUE(remove(other, key, "B"));
    }
  };
  EXPECT_EQ(remove(context_, key, "B").error(), Error::FileNotFound);
}

TEST_F(RegistryChange, that_the_store_refuses_has_not_happened) {
  const Key key = made("A");
  const auto before = everything();
  store_.refused = store_.commits + 1;
  EXPECT_EQ(set(key, "v", "1"), Error::DiskFull);
  store_.refused = store_.commits + 1;
  EXPECT_EQ(create(context_, root(), "X\\Y").error(), Error::DiskFull);
  EXPECT_EQ(everything(), before);
}

// ---- security -----------------------------------------------------------------------------------------------------

using RegistrySecurity = RegistryTest;

TEST_F(RegistrySecurity, is_nothing_until_it_is_set) {
  const auto none = security(context_, made("A"));
  ASSERT_TRUE(none);
  EXPECT_EQ(*none, "");
}

TEST_F(RegistrySecurity, is_that_of_the_nearest_key_above) {
  const Key a = made("A"), b = made("A\\B"), c = made("A\\B\\C");
  EXPECT_EQ(protect(root(), "root"), Error::None);
  EXPECT_EQ(*security(context_, c), "root");
  EXPECT_EQ(protect(a, "a"), Error::None);
  EXPECT_EQ(*security(context_, c), "a");
  EXPECT_EQ(protect(b, "b"), Error::None);
  EXPECT_EQ(*security(context_, c), "b");
  EXPECT_EQ(*security(context_, a), "a");
  EXPECT_EQ(*security(context_, made("Z")), "root");
}

TEST_F(RegistrySecurity, is_changed_out_of_what_it_was_and_stays_when_that_fails) {
  const Key key = made("A");
  EXPECT_EQ(protect(root(), "root"), Error::None);
  const auto append = [](const std::string& kept) { return Result<std::string>(kept + "+"); };
  EXPECT_TRUE(change_security(context_, key, append));
  EXPECT_TRUE(change_security(context_, key, append));
  EXPECT_EQ(*security(context_, key), "root++");
  EXPECT_EQ(*security(context_, root()), "root");
  const auto refuse = [](const std::string&) { return Result<std::string>(Error::InvalidSecurityDescriptor); };
  EXPECT_EQ(change_security(context_, key, refuse).error(), Error::InvalidSecurityDescriptor);
  EXPECT_EQ(*security(context_, key), "root++");
}

TEST_F(RegistrySecurity, that_is_damaged_is_told_and_stays) {
  const Key key = made("A"), below = made("A\\B");
  EXPECT_EQ(protect(key, std::string(200, 's')), Error::None);
  const std::string row = keys::reg_security(id(), "A");
  std::string bytes = inner().range({row, "", 1})->kvs[0].value;
  for (const std::size_t at : {std::size_t{3}, bytes.size() / 2, bytes.size() - 1}) {
    std::string damaged = bytes;
    damaged[at] = static_cast<char>(damaged[at] ^ 0x10);
    ASSERT_TRUE(inner().txn({.then = {store::Put{row, damaged}}}));
    EXPECT_EQ(security(context_, key).error(), Error::DatabaseCorrupt) << at;
    EXPECT_EQ(security(context_, below).error(), Error::DatabaseCorrupt) << at;
    EXPECT_EQ(protect(below, "x"), Error::DatabaseCorrupt) << at;
    EXPECT_EQ(inner().range({row, "", 1})->kvs[0].value, damaged);
  }
  ASSERT_TRUE(inner().txn({.then = {store::Put{row, bytes}}}));
  EXPECT_EQ(*security(context_, below), std::string(200, 's'));
}

TEST_F(RegistrySecurity, goes_with_its_key) {
  const Key key = made("A");
  EXPECT_EQ(protect(key, "a"), Error::None);
  EXPECT_EQ(remove(context_, key, "").error(), Error::None);
  EXPECT_EQ(*security(context_, made("A")), "");
}

// ---- many reads at once -------------------------------------------------------------------------------------------

using RegistryReads = RegistryTest;

TEST_F(RegistryReads, are_answered_one_by_one_in_order) {
  const Key key = made("A");
  set(key, "v", "1");
  set(key, "large", std::string(3'000, 'x'));
  set(made("A\\B"), "", "default", ValueType::Text);
  const auto answers = read_all(context_, key, {{"", "V"}, {"b", ""}, {"", "none"}, {"none", "v"}, {"\\", "v"}, {"", "LARGE"}, {"", "v"}});
  ASSERT_TRUE(answers);
  ASSERT_EQ(answers->size(), 7u);
  const auto& all = *answers;
  EXPECT_EQ(*all[0], (Value{"v", ValueType::Binary, "1"}));
  EXPECT_EQ(*all[1], (Value{"", ValueType::Text, "default"}));
  EXPECT_EQ(all[2].error(), Error::FileNotFound);
  EXPECT_EQ(all[3].error(), Error::FileNotFound);
  EXPECT_EQ(all[4].error(), Error::BadPathname);
  EXPECT_EQ(all[5]->data.size(), 3'000u);
  EXPECT_EQ(all[6]->data, "1");
}

TEST_F(RegistryReads, of_nothing_are_nothing) {
  const auto answers = read_all(context_, made("A"), {});
  ASSERT_TRUE(answers);
  EXPECT_TRUE(answers->empty());
}

TEST_F(RegistryReads, as_many_as_may_be_are_one_read_of_the_store) {
  const Key key = made("A");
  set(key, "v", "1");
  const auto before = store_.reads_and_writes;
  const auto answers = read_all(context_, key, std::vector<ReadCommand>(kMaxReads, {"", "v"}));
  EXPECT_EQ(store_.reads_and_writes, before + 1);
  ASSERT_TRUE(answers);
  EXPECT_EQ(answers->size(), kMaxReads);
  EXPECT_EQ(answers->back()->data, "1");
}

TEST_F(RegistryReads, of_more_text_than_one_read_takes_are_refused) {
  std::string deep;
  for (int i = 0; i < 100; ++i) deep += std::string(i ? 1 : 0, '\\') + std::string(kMaxKeyName, 'k');
  const std::size_t too_many = store::kMaxTxnBytes / (2 * deep.size()) + 1;
  ASSERT_LT(too_many, kMaxReads);
  const auto answers = read_all(context_, root(), std::vector<ReadCommand>(too_many, {deep, "v"}));
  EXPECT_EQ(answers.error(), Error::NoSystemResources);
}

}  // namespace
}  // namespace clus::model::registry
