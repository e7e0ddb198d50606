// Each setting that takes a path, crossed with each form in Microsoft's "File path formats on Windows systems". Win32
// says where the path leads: it gets the path as written, in the folder from which the setting counts.
#include <gtest/gtest.h>
#include <windows.h>

#include <clusapi.h>
#include <clusapi/gtest.hpp>

#include <functional>
#include <thread>

#include "../files.hpp"
#include "base/full_path.hpp"
#include "base/own_folders.hpp"
#include "base/windows_path.hpp"
#include "config/caller.hpp"
#include "config/config.hpp"
#include "config/ignored_settings.hpp"
#include "host/host.hpp"

namespace clus::config {
namespace {

namespace fs = std::filesystem;

// {drive} and {top} make up a folder such as C:\Temp\x. The share has a name like that of an administrative one, and
// exists only as a folder of the Wine prefix. {name} is the file or folder.
constexpr const char* kForms[] = {
    R"({drive}{top}\{name})",
    R"({top}\{name})",
    R"(sub\{name})",
    R"(..\{name})",
    R"({drive}sub\{name})",
    R"({drive}{top}/sub//.\..\{name})",
    R"({drive}\..{top}\sub.\{name}. )",
    R"(\\{server}\c$\{name})",
    R"(//{server}/c$/sub/../../{name})",
    R"(\\.\{drive}{top}\sub\..\{name})",
    R"(\\?\{drive}{top}\{name})",
    R"(\\.\UNC\{server}\c$\{name})",
    R"(\\?\UNC\{server}\c$\{name})",
};

std::string replaced(std::string text, const std::string& word, const std::string& by) {
  for (std::size_t at = 0; (at = text.find(word, at)) != std::string::npos; at += by.size())
    text.replace(at, word.size(), by);
  return text;
}

void put_variable(const char* name, const std::string& value) {
  SetEnvironmentVariableW(to_wide(name).c_str(), value.empty() ? nullptr : to_wide(value).c_str());
}

void remove_variables() {
  for (const char* name : {"CLUSAPI_CONFIG", "CLUSAPI_STATE_DIR", "CLUSAPI_TRACE", "CLUSAPI_HOST"})
    put_variable(name, "");
}

bool exists_for_win32(const std::string& path) {
  return GetFileAttributesW(to_wide(path).c_str()) != INVALID_FILE_ATTRIBUTES;
}

void create_by_win32(const std::string& path, const std::string& text) {
  const HANDLE file = CreateFileW(to_wide(path).c_str(), GENERIC_WRITE, 0, nullptr, CREATE_NEW, 0, nullptr);
  ASSERT_NE(file, INVALID_HANDLE_VALUE) << GetLastError();
  DWORD cb = 0;
  WriteFile(file, text.data(), static_cast<DWORD>(text.size()), &cb, nullptr);
  CloseHandle(file);
}

std::string full_name_by_win32(const std::string& path) {
  wchar_t full[1024] = L"";
  GetFullPathNameW(to_wide(path).c_str(), 1024, full, nullptr);
  return test::utf8(full);
}

// A folder's path, spelled so that a name can follow.
std::string inside(const std::string& folder) { return full_name_by_win32(folder) + '\\'; }

DWORD run_clusctl(const std::string& arguments) {
  std::wstring line = to_wide('"' + program_folder() + "clusctl.exe\" " + arguments);
  STARTUPINFOW how{};
  how.cb = sizeof how;
  PROCESS_INFORMATION started{};
  DWORD status = ~DWORD{0};
  if (!CreateProcessW(nullptr, line.data(), nullptr, nullptr, FALSE, 0, nullptr, nullptr, &how, &started))
    return status;
  WaitForSingleObject(started.hProcess, INFINITE);
  GetExitCodeProcess(started.hProcess, &status);
  CloseHandle(started.hThread);
  CloseHandle(started.hProcess);
  return status;
}

class PathForms : public testing::Test {
 protected:
  using Check = std::function<void(const std::string& path)>;

  void SetUp() override {
    const std::string prefix = variable_called("WINECONFIGDIR");  // begins with \??\ .
    if (prefix.empty()) GTEST_SKIP() << "not applicable: only Wine has shares without a network";
    server_ = fs::path(to_wide(prefix.substr(4))) / "dosdevices" / "unc" / top_.path().filename();
    for (const fs::path& each : {server_ / "c$" / "sub", server_ / "c$" / "base" / "sub", top_ / "sub",
                                 top_ / "base" / "sub", top_ / "elsewhere" / "deeper"})
      fs::create_directories(each);
    remove_variables();
    put_variable("ProgramData", test::utf8(top_.path()));
    work_in(test::utf8(top_ / "base"));
  }

  void TearDown() override {
    fs::current_path(first_folder_);
    if (!server_.empty()) clusapi::detail::RemoveTree(server_);
  }

  void work_in(const std::string& folder) {
    base_ = folder;
    ASSERT_TRUE(SetCurrentDirectoryW(to_wide(folder).c_str()));
  }

  std::string path_of(const char* form, const char* extension = "") {
    const std::string top = test::utf8(top_.path());
    const std::string path = replaced(replaced(form, "{drive}", top.substr(0, 2)), "{top}", top.substr(2));
    return replaced(replaced(path, "{server}", test::utf8(top_.path().filename())), "{name}",
                    "n" + std::to_string(++names_) + extension);
  }

  void for_each_form(const Check& check, const char* extension = ".x") {
    for (const char* form : kForms) {
      const std::string path = path_of(form, extension);
      SCOPED_TRACE(path + " from " + base_);
      remove_variables();
      check(path);
    }
  }

  // With the configuration file on a drive, and then on a share.
  void for_each_form_and_base(const Check& check) {
    for_each_form(check);
    work_in(R"(\\)" + test::utf8(top_.path().filename()) + R"(\c$\base)");
    for_each_form([&](const std::string& path) {
      const bool has_folder = exists_for_win32(inside(path) + "..");  // not so for those that need the drive
      if (has_folder || is_full_path(path)) return check(path);
      EXPECT_EQ(full_path(path, base_).error(), Error::None);
      EXPECT_EQ(*full_path(path, base_), full_name_by_win32(path));
    });
  }

  // Names a file in the base folder, whose @ stands for the path. Then acts in another folder, which must not count.
  void with_file(const std::string& json, const std::string& path, const std::function<void()>& act) {
    const std::string file = base_ + "\\c" + std::to_string(++names_) + ".json";
    create_by_win32(file, replaced(json, "@", '"' + replaced(path, "\\", "\\\\") + '"'));
    put_variable("CLUSAPI_CONFIG", file);
    const bool needs_folder_of_other_drive = !is_full_path(path) && path[1] == ':' && base_[1] != ':';
    if (!needs_folder_of_other_drive) fs::current_path(top_ / "elsewhere" / "deeper");
    act();
    work_in(base_);
  }

  static void call_library() {
    EXPECT_EQ(OpenCluster(L"none"), nullptr);
    EXPECT_EQ(GetLastError(), DWORD{RPC_S_SERVER_UNAVAILABLE});
  }

  static Config loaded(const Environment& environment = system_environment()) {
    Problem problem;
    const auto config = load(environment, problem);
    EXPECT_EQ(problem.text, "");
    return config ? *config : Config{};
  }

  // Returns whether the library's spelling leads to the file that Win32 creates for the user's.
  static bool is_same_place(const std::string& resolved, const std::string& written) {
    const bool was_free = !exists_for_win32(resolved);
    create_by_win32(written, "");
    return was_free && is_full_path(resolved) && exists_for_win32(resolved);
  }

  const fs::path first_folder_ = fs::current_path();
  const test::Folder top_;
  fs::path server_;
  std::string base_;
  int names_ = 0;
};

TEST_F(PathForms, state_dir_and_log_file_and_trace) {
  for_each_form_and_base([&](const std::string& path) {
    with_file(R"({"state_dir": @})", path, call_library);
    EXPECT_TRUE(exists_for_win32(inside(path) + "cluster.db"));
  });
  for (const char* json : {R"({"log": {"file": @}})", R"({"trace": @})"}) {
    work_in(test::utf8(top_ / "base"));
    for_each_form_and_base([&](const std::string& path) {
      with_file(json, path, [] {
        call_library();  // the trace follows the configuration from the next call on
        call_library();
      });
      EXPECT_TRUE(exists_for_win32(path)) << json;
    });
  }
}

TEST_F(PathForms, certificate_and_folder_of_a_site) {
  for_each_form_and_base([&](const std::string& path) {
    Site site;
    with_file(R"({"clusnode": {"machines": ["m"], "certificate": @, "folder": @}})", path,
              [&] { site = loaded().clusnode; });
    EXPECT_EQ(site.folder, site.certificate);
    EXPECT_TRUE(is_same_place(site.certificate, path)) << site.certificate;
  });
}

TEST_F(PathForms, variables) {
  for_each_form([&](const std::string& path) {
    create_by_win32(path, R"({"state_dir": "beside"})");
    put_variable("CLUSAPI_CONFIG", path);
    const std::string state = loaded().state_dir;
    EXPECT_TRUE(is_same_place(state + std::to_string(names_),
                              full_name_by_win32(inside(path) + "..\\beside") + std::to_string(names_)));
  });
  for_each_form([&](const std::string& path) {
    put_variable("CLUSAPI_STATE_DIR", path);
    call_library();
    EXPECT_TRUE(exists_for_win32(inside(path) + "cluster.db"));
    EXPECT_TRUE(exists_for_win32(inside(path) + "cluster.log"));
  });
  for_each_form([&](const std::string& path) {
    put_variable("CLUSAPI_STATE_DIR", test::utf8(top_ / "state"));
    put_variable("CLUSAPI_TRACE", path);
    call_library();
    EXPECT_TRUE(exists_for_win32(path));
  });
  for_each_form([&](const std::string& path) {
    create_by_win32(path, "");
    put_variable("CLUSAPI_HOST", path);
    EXPECT_EQ(host::find_program(program_folder() + "clusapi.dll").error(), Error::None);
  });
  for_each_form([&](const std::string& path) {  // of --resource-dll
    ASSERT_TRUE(CopyFileW(to_wide(program_folder() + "resutils.dll").c_str(), to_wide(path).c_str(), TRUE));
    EXPECT_EQ(host::find_program(path).error(), Error::None);
  });
}

TEST_F(PathForms, folder_of_the_library) {
  for_each_form([&](const std::string& path) {
    ASSERT_TRUE(CreateDirectoryW(to_wide(path).c_str(), nullptr));
    create_by_win32(inside(path) + "clusapi.json", R"({"strict": true})");
    Environment environment{.config_file = {}, .state_dir = {}, .default_state_dir = test::utf8(top_ / "state")};
    environment.library_folder = inside(path);  // as the loader records it
    EXPECT_TRUE(loaded(environment).strict);
  });
}

TEST_F(PathForms, files_of_clusctl) {
  const std::string state = test::utf8(top_ / "state");
  put_variable("CLUSAPI_STATE_DIR", state);
  ASSERT_EQ(run_clusctl("cluster create C1 --node N1"), 0U);
  for_each_form([&](const std::string& path) {
    put_variable("CLUSAPI_STATE_DIR", state);
    EXPECT_EQ(run_clusctl("export --output \"" + path + '"'), 0U);
    EXPECT_TRUE(exists_for_win32(path));
    EXPECT_EQ(run_clusctl("apply --dry-run \"" + path + '"'), 0U);
    EXPECT_EQ(run_clusctl("run --keep never --from \"" + path + "\" cmd /c exit"), 0U);
    EXPECT_TRUE(DeleteFileW(to_wide(path).c_str()));
    run_clusctl("explore --junit \"" + path + "\" cmd /c exit");
    EXPECT_TRUE(exists_for_win32(path));
  });
}

TEST_F(PathForms, clusctl_writes_to_a_device_or_a_pipe) {
  put_variable("CLUSAPI_STATE_DIR", test::utf8(top_ / "state"));
  ASSERT_EQ(run_clusctl("cluster create C1 --node N1"), 0U);
  EXPECT_EQ(run_clusctl("export --output NUL"), 0U);
  const std::string name = path_of(R"(\\.\pipe\{server})");
  const HANDLE pipe = CreateNamedPipeW(to_wide(name).c_str(), PIPE_ACCESS_INBOUND, 0, 1, 0, 1U << 20U, 0, nullptr);
  EXPECT_EQ(run_clusctl("export --output " + name), 0U);
  char first = 0;
  DWORD cb = 0;
  EXPECT_TRUE(ReadFile(pipe, &first, 1, &cb, nullptr));
  EXPECT_EQ(first, '{');
  CloseHandle(pipe);
}

struct Fixture : clusapi::ClusterTest {
  Fixture() { options.nodes.emplace(); }
  void TestBody() override {}
  using ClusterTest::Folder, ClusterTest::SetUp, ClusterTest::TearDown;
};

TEST_F(PathForms, temporary_folder_of_the_fixture) {
  const std::string before = variable_called("TMP"), share = path_of(R"(\\{server}\c$)");
  put_variable("TMP", share);
  Fixture fixture;
  fixture.SetUp();
  put_variable("TMP", before);
  const fs::path on_share = server_ / "c$" / fixture.Folder().filename();
  EXPECT_TRUE(fs::exists(on_share / "cluster.db"));
  fixture.TearDown();
  EXPECT_FALSE(fs::exists(on_share));
}

// A leaked read lock would keep every checkpoint from restarting the log.
TEST_F(PathForms, write_ahead_log_on_a_share_is_reused_after_two_threads_have_used_it) {
  put_variable("CLUSAPI_STATE_DIR", path_of(R"(\\{server}\c$\state)"));
  PCWSTR node = L"N1";
  CREATE_CLUSTER_CONFIG config{};
  config.dwVersion = CLUSAPI_VERSION;
  config.lpszClusterName = L"C1";
  config.cNodes = 1;
  config.ppszNodeNames = &node;
  const HCLUSTER cluster = CreateCluster(&config, nullptr, nullptr);
  ASSERT_TRUE(cluster);
  const auto change = [cluster] {
    for (int i = 0; i < 400; ++i) {
      const HGROUP group = CreateClusterGroup(cluster, L"G");
      EXPECT_EQ(DeleteClusterGroup(group), DWORD{ERROR_SUCCESS});
      CloseClusterGroup(group);
    }
  };
  const HCHANGE port =
      CreateClusterNotifyPort(static_cast<HCHANGE>(INVALID_HANDLE_VALUE), cluster, CLUSTER_CHANGE_GROUP_ADDED, 0);
  std::thread reader([port] {
    DWORD_PTR key = 0;
    DWORD filter = 0, cch = 0;
    WCHAR name[100];
    while (GetClusterNotify(port, &key, &filter, name, &(cch = 100), INFINITE) == ERROR_SUCCESS) {
    }
  });
  change();
  CloseClusterNotifyPort(port);
  reader.join();
  const fs::path log = server_ / "c$" / "state" / "cluster.db-wal";
  const auto before = fs::file_size(log);
  change();
  EXPECT_LT(fs::file_size(log), before + (5U << 20));
  CloseCluster(cluster);
}

// Wine cannot open these, so only the names are compared.
TEST_F(PathForms, volumes_and_legacy_devices) {
  const std::string volume = R"(Volume{b75e2c83-0000-0000-0000-602f00000000}\a)";
  const std::string of_another_drive = base_[0] == 'Q' ? "R:a.x" : "Q:a.x";
  for (const std::string& path : {R"(\\.\)" + volume, R"(\\?\)" + volume, std::string(R"(\\.\BootPartition\a\..\b)"),
                                  std::string(R"(.\NUL)"), std::string("COM1.TXT"), of_another_drive}) {
    const std::string expected = replaced(full_name_by_win32(path), R"(\\?\)", R"(\\.\)");
    Config config;
    with_file(R"({"state_dir": @, "trace": @, "log": {"file": @},
                  "clusnode": {"machines": ["m"], "certificate": @, "folder": @}})",
              path, [&] { config = loaded(); });
    for (const std::string& each :
         {config.state_dir, config.trace.file, config.log.file, config.clusnode.certificate, config.clusnode.folder})
      EXPECT_EQ(each, expected);
    EXPECT_EQ(loaded({.config_file = {}, .state_dir = path, .default_state_dir = {}}).state_dir, expected);
  }
}

TEST_F(PathForms, that_only_work_without_normalization_are_refused) {
  for (const char* form : {R"(\\?\{drive}{top}\{name}.)", R"(\\?\{drive}{top}\sub\..\{name})", R"({name} \)"}) {
    Problem problem;
    const Environment environment{.config_file = {}, .state_dir = path_of(form), .default_state_dir = {}};
    EXPECT_EQ(load(environment, problem).error(), Error::BadConfiguration) << form;
    EXPECT_NE(problem.text.find("may end with a period or a space"), std::string::npos) << problem.text;
  }
}

}  // namespace
}  // namespace clus::config
