"""C++ code that is compiled with our header links with code that is compiled with the SDK's."""
import csv
import unittest

from toolchain import OUR_HEADERS, ROOT, WineTest, compiled

# Function types that take structures and enumerations.
FUNCTIONS = ["PCLUSAPI_CREATE_CLUSTER", "PCLUSAPI_CREATE_CLUSTER_CNOLESS", "PCLUSAPI_CREATE_CLUSTER_NAME_ACCOUNT",
             "PCLUSTER_SETUP_PROGRESS_CALLBACK", "PSTARTUP_EX_ROUTINE"]


class Tags(WineTest):
    def test_every_type_links_in_both_directions(self):
        rows = csv.DictReader((ROOT / "tests/data/abi-tags.tsv").read_text().splitlines(), delimiter="\t")
        types = [row["type"] for row in rows] + FUNCTIONS
        self.assertGreater(len(types), 200)
        start = "#define CLUSAPI_VERSION 0xC07\n#include <windows.h>\n#include <resapi.h>\n"
        library, user = self.folder / "library.cpp", self.folder / "user.cpp"
        library.write_text(start + "".join(f"int take_{name}({name}*) {{ return 1; }}\n" for name in types))
        user.write_text(start + "".join(f"int take_{name}({name}*);\n" for name in types) +
                        f"int main() {{ return {' + '.join(f'take_{name}(nullptr)' for name in types)}"
                        f" != {len(types)}; }}\n")
        for of_library, of_user in ([], [OUR_HEADERS]), ([OUR_HEADERS], []):
            with self.subTest(library=of_library, user=of_user):
                self.run_program(self.link("user.exe", compiled(library, *of_library), compiled(user, *of_user)))


unittest.main()
