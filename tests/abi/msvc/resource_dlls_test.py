"""Resource DLLs with Microsoft's ABI and the UCRT, in the host."""
import re
import shutil
import unittest

from toolchain import OUR_HEADERS, OUR_LIBRARIES, PROGRAMS, ROOT, WineTest, compiled, tool

SAMPLE = ROOT / "samples/resource_dll"


class ResourceDlls(WineTest):
    def run_with(self, dll, script, **variables):
        return self.run_program("clusctl.exe", "run", "--keep", "never", "--resource-dll", dll, "--node", "N1,N2",
                                "--", "cmd", "/c", script, **variables)

    def comes_online_after(self, fault):
        code = compiled(PROGRAMS / "faulty_resource.cpp", OUR_HEADERS, "/EHs", "/DWIN32_LEAN_AND_MEAN",
                        "/D_CRT_SECURE_NO_WARNINGS")
        self.link("faulty.dll", code, *OUR_LIBRARIES)
        (self.folder / "once").touch()
        commands = ["group create G", "resource create R --group G --type Faulty", "resource set R RestartDelay=0",
                    "group online G --wait", "resource list"]
        output = self.run_with("Faulty=faulty.dll", " && ".join("clusctl " + each for each in commands), FAULT=fault)
        self.assertRegex(output, r"(?m)^  R +Online ")
        self.assertIn("stdout of the DLL", output)
        self.assertIn("stderr of the DLL", output)
        return output

    def test_sample_fails_over(self):
        self.link("sample.dll", compiled(SAMPLE / "sample_resource.c", OUR_HEADERS), *OUR_LIBRARIES)
        shutil.copy(SAMPLE / "failover.cmd", self.folder)
        self.assertIn("Passed.", self.run_with("Sample File=sample.dll", "failover.cmd"))

    def test_output_reaches_a_pipe(self):
        self.assertNotIn("exception", self.comes_online_after("nothing"))

    def test_crash_names_module_and_offset(self):
        output = self.comes_online_after("crash")
        found = re.search(r"exception 0xC0000005 at faulty\.dll\+(0x\w+)", output)
        self.assertTrue(found, output)
        exports = tool("llvm-readobj", "--coff-exports", self.folder / "faulty.dll")
        function = re.search(r"Name: crash\s+RVA: (0x\w+)", exports)
        self.assertIn(int(found[1], 16) - int(function[1], 16), range(16))

    def test_stack_overflow_names_the_module(self):
        self.assertIn("exception 0xC00000FD at faulty.dll+", self.comes_online_after("recurse"))

    def test_exception_in_an_entry_point_names_the_thrower(self):
        output = self.comes_online_after("throw")
        self.assertIn("called from faulty.dll+", output)
        self.assertIn('(C++ exception) during Online of "R"', output)

    def test_exception_in_a_worker_names_the_thrower(self):
        self.assertIn("called from faulty.dll+", self.comes_online_after("worker"))


unittest.main()
