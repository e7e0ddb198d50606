"""Configures the project as other people do: in their folders, with their dependencies, and in their projects."""
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
LIBRARY_ONLY = [f"-DCLUSAPI_{part}=OFF" for part in ("TESTS", "SAMPLES", "TLS")]
MINGW = "x86_64-w64-mingw32"


def without(*packages):
    return [f"-DCMAKE_DISABLE_FIND_PACKAGE_{package}=ON" for package in packages]


class Case(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory(prefix="Jörg's Projects ")
        self.addCleanup(temporary.cleanup)
        self.folder = Path(temporary.name).resolve()
        self.build = self.folder / "build"
        self.write("sqlite/sqlite3.c", "")
        self.write("sqlite/sqlite3.h", '#define SQLITE_VERSION "3.99.0"\n')
        self.sqlite = f"-DCLUSAPI_SQLITE_SOURCE={self.folder}/sqlite"
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("CMAKE_")}

    def write(self, name, text):
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def call(self, *command, status=0, cwd=None):
        """Returns the output, without CMake's line breaks."""
        done = subprocess.run(command, cwd=cwd, env=self.environment, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, status, done.stdout)
        return " ".join(done.stdout.split())

    def configure(self, *options, source=ROOT, status=0):
        return self.call("cmake", "-S", source, "-B", self.build, "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON", self.sqlite,
                         *options, status=status)

    def configure_parent(self, before, *options):
        """Returns the file names of the libraries."""
        self.write("parent/CMakeLists.txt", f"""cmake_minimum_required(VERSION 3.25)
            project(parent C CXX)
            {before}
            add_subdirectory("{ROOT}" clusapi)
            file(GENERATE OUTPUT names CONTENT "$<TARGET_FILE_NAME:clusapi> $<TARGET_FILE_NAME:resutils>")""")
        self.configure(*options, source=self.folder / "parent")
        return (self.build / "names").read_text()

    def commands(self, part):
        entries = json.loads((self.build / "compile_commands.json").read_text())
        found = [entry["command"] for entry in entries if re.search(part, entry["file"])]
        self.assertTrue(found, part)
        return found

    def notices(self):
        return next(self.build.rglob("THIRD-PARTY-NOTICES.txt")).read_text()


class Readme(Case):
    def test_commands_build_and_install_in_any_folder_with_only_the_dependencies_of_the_library(self):
        source = self.folder / "clusapi"
        shutil.copytree(ROOT, source, ignore=lambda folder, _: {"build", ".git"} if Path(folder) == ROOT else ())
        launcher = str(HERE / "mock_compiler")
        self.environment.update(HOME=str(self.folder), CMAKE_C_COMPILER_LAUNCHER=launcher,
                                CMAKE_CXX_COMPILER_LAUNCHER=launcher)
        configure, *others = re.findall(r"(?m)^cmake .*", (ROOT / "README.md").read_text())
        said = self.call("sh", "-c", configure + ' "$@"', "sh", self.sqlite, *without("CLI11", "OpenSSL", "GTest"),
                         cwd=source)
        self.assertIn("builds: the library, the console caller and samples --", said)
        self.assertIn("Left out clusctl: needs CLI11 (libcli11-dev)", said)
        self.assertIn("Left out the network module: needs OpenSSL 3 (libssl-dev)", said)
        for command in others:
            self.call("sh", "-c", command, cwd=source)

        prefix = self.folder / ".local"
        installed = {file.name for file in prefix.rglob("*")}
        self.assertLessEqual({"libclusapi.so.1", "clusapi.h", "console_caller", "clusapiConfig.cmake"}, installed)
        self.assertNotIn("clusctl", installed)
        notices = (prefix / "share/doc/clusapi/THIRD-PARTY-NOTICES.txt").read_text()
        self.assertEqual(re.findall(r"={79}\n(.+)\n={79}", notices),
                         ["Boost", "spdlog", "fmt", "nlohmann/json", "zlib", "SQLite"])
        for author in "Gabi Melman", "Victor Zverovich", "Niels Lohmann", "Mark Adler":
            self.assertIn(author, notices)
        self.call("cmake", "-S", HERE / "find_package", "-B", self.build, f"-DCMAKE_PREFIX_PATH={prefix}")


class Parts(Case):
    def test_part_is_left_out_until_its_dependency_is_there_unless_it_is_asked_for(self):
        said = self.configure(*without("CLI11", "OpenSSL", "GTest"))
        self.assertIn("Left out the tests: needs GoogleTest (libgtest-dev)", said)
        self.assertRegex(said, r"Left out clusnode: needs OpenSSL 3 \(libssl-dev\), CLI11")
        for option, package in ("TESTS", "GoogleTest"), ("SAMPLES", "CLI11"), ("TLS", "OpenSSL"):
            said = self.configure("-UCLUSAPI_TESTS", "-UCLUSAPI_SAMPLES", f"-DCLUSAPI_{option}=ON", status=1)
            self.assertRegex(said, f"CLUSAPI_{option} asks for [a-z ]+, which cannot be built without {package}")
        said = self.configure("-DCLUSAPI_TLS=AUTO", "-UCMAKE_DISABLE_FIND_PACKAGE_GTest")
        self.assertIn("builds: the library, the console caller and samples, the tests", said)

    def test_network_module_needs_the_etcd_store_only_if_the_tests_are_asked_for(self):
        options = "-DCLUSAPI_TLS=ON", "-DCLUSAPI_SAMPLES=OFF", "-DCLUSAPI_PROTOZERO_HEADERS=OFF"
        said = self.configure(*options)
        self.assertIn("builds: the library, the network module, the tests", said)
        self.assertIn("Left out the etcd store: needs protozero", said)
        self.assertIn("cannot be built without protozero", self.configure("-DCLUSAPI_TESTS=ON", status=1))

    def test_error_names_all_that_the_library_lacks(self):
        self.assertIn("Cannot build the library without Boost (libboost-dev), zlib (zlib1g-dev).",
                      self.configure(*without("Boost", "ZLIB"), status=1))

    def test_every_preset_is_for_one_kind_of_host(self):
        listed = json.loads((ROOT / "CMakePresets.json").read_text())["configurePresets"]
        presets = {each["name"]: each for each in listed}
        for name, preset in presets.items():
            if not preset.get("hidden"):
                while "condition" not in preset:
                    preset = presets[preset["inherits"]]
                self.assertEqual(preset["condition"]["rhs"], "Windows" if name.startswith("msvc") else "Linux", name)


class Search(Case):
    def test_prefix_wins_over_the_system_and_supplies_the_notices(self):
        for header in "boost/asio.hpp", "fmt/format.h", "nlohmann/json.hpp", "spdlog/spdlog.h":
            self.write(f"prefix/include/{header}", f"// Copyright of the private {header}\n#pragma once\n")
        self.write("prefix/share/licenses/spdlog/LICENSE", "Terms; of [the private spdlog")
        self.configure(*LIBRARY_ONLY, f"-DCMAKE_PREFIX_PATH={self.folder}/prefix")
        self.assertIn(f"{self.folder}/prefix/include", self.commands("clus_setup")[0])
        self.assertIn("Terms; of [the private spdlog", self.notices())
        self.assertRegex(self.notices(), r"private nlohmann/json.hpp\s+Permission is hereby granted")

    def test_license_of_a_project_with_copied_headers_is_not_taken_for_theirs(self):
        self.write("project/CMakeLists.txt", "")
        self.write("project/LICENSE", "Proprietary terms")
        self.write("project/include/nlohmann/json.hpp", "// Copyright of the copy\n#pragma once\n")
        self.configure(*LIBRARY_ONLY, f"-DCMAKE_PREFIX_PATH={self.folder}/project")
        self.assertIn("Copyright of the copy", self.notices())
        self.assertNotIn("Proprietary", self.notices())

    def test_notices_have_only_the_paragraphs_of_compiled_files_from_a_copyright_file_of_debian(self):
        self.write("prefix/include/nlohmann/json.hpp", "#pragma once\n")
        self.write("prefix/share/doc/nlohmann-json3-dev/copyright", "\n\n".join([
            "Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/",
            "License: Zlib\n Terms; of [zlib",
            "Files: *\nCopyright: Main author\nLicense: Expat",
            "Files: tests/a.cpp\n include/b.hpp\nCopyright: Header's author\nLicense: Expat and zlib",
            "Files: debian/* tools/include/*\nCopyright: Packager\nLicense: GPL-2+",
            "License: GPL-2+\n Terms of the GPL", "License: Expat\n Terms of Expat\n"]))
        self.configure(*LIBRARY_ONLY, f"-DCMAKE_PREFIX_PATH={self.folder}/prefix")
        for text in "Main author", "Header's author", "Terms of Expat", "Terms; of [zlib":
            self.assertIn(text, self.notices())
        self.assertNotRegex(self.notices(), "Packager|GPL")

    @unittest.skipUnless(Path("/usr/share/common-licenses/Apache-2.0").exists(), "not applicable: this is not Debian")
    def test_notices_have_the_license_to_which_debian_only_refers(self):
        terms = self.write("terms", "See /usr/share/common-licenses/Apache-2.0.")
        self.configure(*LIBRARY_ONLY, f"-DCLUSAPI_LICENSE_JSON={terms}")
        self.assertIn("END OF TERMS AND CONDITIONS", self.notices())

    def test_folder_of_headers_in_the_build_folder_keeps_its_files(self):
        headers = [self.write(f"build/headers/{header}", "// A notice\n#pragma once\n")
                   for header in ("boost/asio.hpp", "fmt/format.h", "nlohmann/json.hpp", "spdlog/spdlog.h")]
        for _ in range(2):
            self.configure(*LIBRARY_ONLY, f"-DCLUSAPI_HEADERS={self.build}/headers")
        self.assertEqual([header for header in headers if not header.is_file()], [])

    def test_own_settings_of_ctest_stay(self):
        custom = self.write("build/CTestCustom.cmake", "set(CTEST_CUSTOM_PRE_TEST true)\n")
        for wants_all in "OFF", "ON":
            self.configure("-DCLUSAPI_TESTS=ON", f"-DCLUSAPI_ALL_TESTS={wants_all}")
            self.assertEqual("set(CTEST_CUSTOM_PRE_TEST true)\n", custom.read_text())

    def test_missing_license_is_a_warning_with_a_remedy(self):
        self.write("prefix/include/CLI/CLI.hpp", "#pragma once\n")
        options = "-DCLUSAPI_TESTS=OFF", "-DCLUSAPI_TLS=OFF", f"-DCMAKE_PREFIX_PATH={self.folder}/prefix"
        self.assertIn("name its file in CLUSAPI_LICENSE_CLI11", self.configure(*options))
        self.assertIn("is not a file", self.configure("-DCLUSAPI_LICENSE_CLI11=missing", status=1))
        self.assertNotIn("Warning", self.configure(f"-DCLUSAPI_LICENSE_CLI11={self.write('terms', 'Named terms')}"))
        self.assertIn("Named terms", self.notices())


class Parent(Case):
    def test_its_targets_win_and_its_settings_rename_nothing(self):
        self.write("parent/spdlog/include/spdlog/spdlog.h", "#pragma once\n")
        self.write("parent/spdlog/include/spdlog/fmt/bundled/format.h", "// The bundled fmt\n#pragma once\n")
        self.write("parent/spdlog/CMakeLists.txt", """add_library(spdlog INTERFACE)
            target_include_directories(spdlog INTERFACE "$<BUILD_INTERFACE:${CMAKE_CURRENT_LIST_DIR}/include>")
            add_library(spdlog::spdlog ALIAS spdlog)""")
        self.write("parent/spdlog/LICENSE", "Terms of the parent's spdlog, by Gabi Melman")
        self.write("parent/zlib/zlib.h", "/* The parent's zlib */\n#pragma once\n")
        names = self.configure_parent("""add_subdirectory(spdlog)
            add_library(zlibstatic INTERFACE)
            target_include_directories(zlibstatic INTERFACE zlib)
            add_compile_options(-fno-exceptions)
            set(CMAKE_RELEASE_POSTFIX -r)
            set(CMAKE_SHARED_LIBRARY_PREFIX "")""", "-DCMAKE_BUILD_TYPE=Release", *without("fmt"))
        self.assertRegex(names, r"^libclusapi\.so\.[\d.]+ libresutils\.so\.[\d.]+$")
        command = self.commands(r"clus_base\.dir")[0]
        for expected in "parent/spdlog/include", "parent/zlib", "-fno-exceptions.*-fexceptions":
            self.assertRegex(command, expected)
        self.assertNotIn("SPDLOG_FMT_EXTERNAL", command)
        for text in "Terms of the parent's spdlog", "The bundled fmt", "The parent's zlib":
            self.assertIn(text, self.notices())

    @unittest.skipUnless(shutil.which("clang++"), "there is no clang")
    def test_libraries_link_with_its_sanitizer_whose_runtime_clang_leaves_to_the_program(self):
        launcher = str(HERE / "mock_compiler")
        self.environment.update(CC="clang", CXX="clang++", CMAKE_C_COMPILER_LAUNCHER=launcher,
                                CMAKE_CXX_COMPILER_LAUNCHER=launcher)
        self.configure_parent("add_compile_options(-fsanitize=thread)\nadd_link_options(-fsanitize=thread)", "-GNinja")
        self.call("cmake", "--build", self.build, "--parallel", "2", "--target", "clusapi", "resutils")


@unittest.skipUnless(shutil.which(f"{MINGW}-g++-posix"), "there is no MinGW")
class OwnToolchain(Case):
    def configure_debug(self, before):
        toolchain = self.write("own.cmake", f"""set(CMAKE_SYSTEM_NAME Windows)
            set(CMAKE_C_COMPILER {MINGW}-gcc-posix)
            set(CMAKE_CXX_COMPILER {MINGW}-g++-posix)
            set(CMAKE_RC_COMPILER {MINGW}-windres)""")
        return self.configure_parent(before, "-GNinja", "-DCMAKE_BUILD_TYPE=Debug", f"--toolchain={toolchain}")

    def test_parent_chooses_the_level_of_optimization(self):
        self.configure_debug("add_compile_options(-Wall $<$<CONFIG:Debug>:-O1>)")
        self.assertEqual(re.findall(r" -O\w", self.commands(r"clus_base\.dir")[0]), [" -O1"])

    def test_dlls_get_their_names_and_options_and_no_header_of_the_host(self):
        names = self.configure_debug("set(CMAKE_DEBUG_POSTFIX d)\nset(CLUSAPI_SAMPLES ON)")
        self.assertEqual(names, "clusapi.dll resutils.dll")
        for command in self.commands(r"\.(cpp|cxx)$"):
            self.assertNotIn("/usr/include ", command)
            self.assertIn("-fno-ipa-ra -Wa,-mbig-obj", command)
            self.assertIn(" -Og ", command)
        rules = (self.build / "build.ninja").read_text()
        self.assertNotRegex(rules, "cross-dependencies|libz.dll.a")
        links = re.findall(r"(?m)^build \S+\.(?:dll|exe)\b.*: CXX_\w+_LINKER.*\n((?:  .*\n)+)", rules)
        self.assertGreater(len(links), 5)
        for flags in links:
            self.assertRegex(flags, r"LINK_FLAGS = .*-static")
        for author in "mingw-w64 project", "Lucent", "Runtime Library Exception":
            self.assertIn(author, self.notices())
        self.assertNotRegex(self.notices(), "License: .*(GPL|Cygwin)")
        resources = re.findall(r"(?m)^build (\S+/console_caller\.rc\.\w+):", rules)
        self.assertEqual(len(resources), 1)
        self.call("sh", "-c", subprocess.check_output(["ninja", "-t", "commands", "-s", *resources], cwd=self.build),
                  cwd=self.build)


@unittest.skipUnless(shutil.which(f"{MINGW}-g++-posix"), "there is no MinGW")
class OurToolchain(Case):
    def test_tests_are_left_out_without_the_source_of_googletest(self):
        source = shutil.copytree(ROOT, self.folder / "source", ignore=shutil.ignore_patterns("build", ".git"))
        versions = source / "scripts/versions"
        versions.write_text(re.sub(r"(?m)^googletest_folder=.*", "googletest_folder=/absent", versions.read_text()))
        output = self.configure(f"--toolchain={source}/cmake/toolchains/{MINGW}.cmake", source=source)
        self.assertIn("Left out the tests: needs the source of GoogleTest (googletest)", output)


if __name__ == "__main__":
    unittest.main()
