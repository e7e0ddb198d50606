"""The import libraries and the .def files, with a linker that follows Microsoft's rules."""
import csv
import re
import unittest

from toolchain import BUILD, IS_X86, OUR_LIBRARIES, PROGRAMS, ROOT, WineTest, compiled, tool


def exports_of(dll):
    return set(re.findall(r"Name: (\S+)", tool("llvm-readobj", "--coff-exports", dll)))


def symbols_of(library):
    return set(re.findall(r"__imp_\S+", tool("llvm-nm", library)))


class Exports(WineTest):
    def test_import_libraries_import_every_export(self):
        for library in OUR_LIBRARIES:
            symbols = symbols_of(BUILD / f"lib/lib{library.stem}.dll.a")
            user = self.link("user.dll", library, *(f"/include:{symbol}" for symbol in symbols))
            imported = set(re.findall(r"Symbol: (\S+)", tool("llvm-readobj", "--coff-imports", user)))
            exported = exports_of(BUILD / f"bin/{library.stem}.dll")
            self.assertGreater(len(exported), 100)
            self.assertEqual(exported - imported, set())

    def test_functions_without_a_prototype_leave_the_stack_balanced(self):
        calls = []
        for table in ("exports.tsv", "resutils-exports.tsv"):
            for row in csv.DictReader((ROOT / "tests/data" / table).read_text().splitlines(), delimiter="\t"):
                if row["return_class"] == "unknown" and row["x86_stack_bytes"].isdigit():
                    calls.append(f"CALL({row['name']}, {row['x86_stack_bytes']})\n")
        self.assertGreater(len(calls), 60)
        (self.folder / "calls.inc").write_text("".join(calls))
        caller = compiled(PROGRAMS / "stack_balance.c", f"-I{self.folder}")
        self.run_program(self.link("calls.exe", caller, *OUR_LIBRARIES))

    if not IS_X86:  # where the caller removes the arguments
        del test_functions_without_a_prototype_leave_the_stack_balanced

    def test_def_file_for_visual_cpp_exports_the_entries_under_plain_names(self):
        (self.folder / "list.def").write_text("LIBRARY small.dll\nEXPORTS\n  Answer ; @4\n  Other ; 4 bytes\n")
        (self.folder / "generate.cmake").write_text(
            f'cmake_minimum_required(VERSION 3.25)\ninclude("{ROOT}/src/api/exports.cmake")\n'
            'set(WIN32 ON)\nset(MSVC ON)\nclus_exports(file list.def ENTRIES)\n')
        tool("cmake", f"-DCMAKE_SIZEOF_VOID_P={4 if IS_X86 else 8}", "-P", "generate.cmake", cwd=self.folder)
        (self.folder / "small.c").write_text("int __stdcall Answer(int x) { return x; }\n"
                                             "int __stdcall Other(int x) { return -x; }\n"
                                             "int __stdcall clus_entry_Answer(int x) { return Answer(x) + 1; }\n")
        (self.folder / "user.c").write_text("int __stdcall Answer(int);\nint main(void) { return Answer(41); }\n")
        dll = self.link("small.dll", compiled(self.folder / "small.c"), f"/def:{self.folder}/exports.def")
        self.assertEqual(exports_of(dll), {"Answer", "Other"})
        self.run_program(self.link("user.exe", compiled(self.folder / "user.c"), dll.with_suffix(".lib")), status=42)


unittest.main()
