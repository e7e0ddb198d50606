"""An exception of Visual C++ or .NET in a callback leaves nothing half done."""
import os
import shutil
import unittest

from toolchain import IS_X86, OUR_HEADERS, OUR_LIBRARIES, PROGRAMS, SCRATCH, WineTest, compiled, setting, tool


class VisualCpp(WineTest):
    def play(self, case, status=0):
        code = compiled(PROGRAMS / "throwing_callbacks.cpp", OUR_HEADERS, "/EHs", "/O2", "/DWIN32_LEAN_AND_MEAN")
        program = self.link("throws.exe", code, *OUR_LIBRARIES, "/delayload:resutils.dll")
        self.assertNotIn("leaked: ", self.run_program(program, case, status=status, CLUSAPI_TRACE="stderr"))

    def test_create_is_rolled_back(self):
        self.play("create_cluster")

    def test_add_node_is_rolled_back(self):
        self.play("add_node")

    def test_destroy_is_completed(self):
        self.play("destroy_cluster")

    def test_name_account_can_be_created_afterwards(self):
        self.play("name_account")

    def test_upgrade_fails(self):
        self.play("upgrade")

    def test_reason_handler_does_not_fail_the_call(self):
        self.play("reason_handler")

    def test_observer_does_not_fail_the_call(self):
        self.play("observer")

    def test_enumerations_of_resutils_close_their_handles(self):
        self.play("enumerations")

    def test_notice_of_the_test_interface_does_not_end_the_supervisor(self):
        self.play("test_notice")

    def test_rethrown_object_stays_with_the_catch_block_of_the_caller(self):
        self.play("rethrow")

    def test_crash_reaches_the_handler_of_the_program(self):
        self.play("crash", status=42)


class DotNet(WineTest):
    def test_create_is_rolled_back(self):
        project = shutil.copytree(PROGRAMS / "dotnet", SCRATCH / "project")
        environment = dict(os.environ, NUGET_PACKAGES=setting("clusapi_cache") + "/nuget",
                           DOTNET_CLI_TELEMETRY_OPTOUT="1")
        tool("dotnet", "build", project, "--runtime", "win-x64", "--output", self.folder,
             "--disable-build-servers", env=environment)
        self.assertEqual(self.run_program("ThrowingCallback.exe").splitlines(),
                         ["throw: 1359", "null: 1359", "divide: 1359", "none: 0"])


if IS_X86:
    del DotNet

unittest.main()
