"""The caller samples form a cluster, with either header and every way to reach the library."""
import re
import unittest

from toolchain import IS_X86, OUR_HEADERS, OUR_LIBRARIES, PROGRAMS, ROOT, SDK, WineTest, compiled, tool


class Callers:
    options = ()

    def forms_cluster(self, sample, *link_options):
        """Returns how the program imports clusapi.dll."""
        program = self.link("caller.exe", compiled(ROOT / "samples" / sample, *self.options), *link_options)
        output = self.run_program(program, CLUSAPI_TRACE="stderr")
        self.assertIn("Cluster DEMO is formed.", output)
        self.assertRegex(output, r"Online +Cluster IP Address")
        self.assertIn("CreateCluster(", output)
        return re.findall(r"(?i)(\w+) {\s+Name: clusapi.dll", tool("llvm-readobj", "--coff-imports", program))

    def test_get_proc_address(self):
        self.assertEqual(self.forms_cluster("console_caller.c"), [])

    def test_import_library(self):
        self.assertEqual(self.forms_cluster("linked_caller.c", *OUR_LIBRARIES), ["Import"])

    def test_delay_loaded(self):
        imports = self.forms_cluster("linked_caller.c", *OUR_LIBRARIES, "/delayload:clusapi.dll")
        self.assertEqual(imports, ["DelayImport"])

    if not IS_X86:
        def test_import_library_of_the_sdk(self):
            self.assertEqual(self.forms_cluster("linked_caller.c", SDK / "lib/clusapi.lib"), ["Import"])


class MicrosoftsHeader(Callers, WineTest):
    pass


class OurHeader(Callers, WineTest):
    options = (OUR_HEADERS,)

    def test_advice_for_a_header_of_the_sdk_that_brings_its_own_works(self):
        source = self.folder / "extension.c"
        source.write_text("#include <windows.h>\n#include <cluadmex.h>\n#include <clusapi.h>\n")
        with self.assertRaisesRegex(AssertionError, "/FIclusapi.h"):
            compiled(source, OUR_HEADERS)
        compiled(source, OUR_HEADERS, "/FIclusapi.h")


class Com(WineTest):
    def test_strict_mode_accepts_com_without_ole32(self):
        (self.folder / "strict.json").write_text('{"strict": true}')
        self.link("combase.dll", compiled(PROGRAMS / "fake_combase.c"),
                  "/export:CoInitializeEx", "/export:CoGetApartmentType")
        program = self.link("combase_caller.exe", compiled(PROGRAMS / "combase_caller.c", OUR_HEADERS), *OUR_LIBRARIES)
        self.run_program(program, CLUSAPI_CONFIG="strict.json")


unittest.main()
