"""Compares management/wmi/mi/abi.hpp with mi.h of the Windows SDK: constants, layouts and parameters."""
import pathlib
import re
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
OURS = ROOT / "management/wmi/mi/abi.hpp"
SDK = pathlib.Path(subprocess.check_output([ROOT / "scripts/windows-sdk"], text=True).strip())
THEIRS = re.sub(r"/\*.*?\*/", "", next(SDK.glob("include/um/[Mm][Ii].h")).read_text(errors="replace"), flags=re.S)
HANDLES = {name: "Options" for name in ("OperationOptions", "DestinationOptions", "SubscriptionDeliveryOptions")}
HANDLES.update({name: name for name in ("Application", "Session", "Operation", "QualifierSet", "ParameterSet")})

# void* stands for what we only pass on. Other pointers must lead to things of one size.
SHAPES = """
#include <type_traits>
namespace mi = clus::wmi::mi;
template <class A, class B> constexpr bool alike = sizeof(A) == sizeof(B) && !std::is_pointer_v<B>;
template <class A, class B> constexpr bool alike<A*, B> = std::is_void_v<A> && sizeof(B) == sizeof(void*);
template <class A, class B> requires (!std::is_void_v<A> && !std::is_function_v<A>)
constexpr bool alike<A*, B*> = alike<std::remove_cv_t<A>, std::remove_cv_t<B>>;
template <class R, class S, class... A, class... B>
constexpr bool alike<R(__stdcall*)(A...), S(__stdcall*)(B...)> = (alike<A, B> && ...);
#define MEMBER(A, a, B, b) static_assert(offsetof(A, a) == offsetof(B, b) && alike<decltype(A::a), decltype(B::b)>);
"""


def spelling(name, text, prefixes=("",)):
    words = {word.lower().replace("_", ""): word for word in re.findall(r"\w+", text)[::-1]}
    return next(words[key] for key in (prefix + name.lower().replace("_", "") for prefix in prefixes) if key in words)


def assertions():
    ours = re.sub(r"//.*", "", OURS.read_text())
    for name in re.findall(r"\bk([A-Z]\w+) =", ours):
        prefixes = ("miflag",) if name == "Class" else ("miresult", "mi", "miflag", "mioperationflags")
        theirs = spelling(name, " ".join(re.findall(r"\bMI_[A-Z0-9_]+\b", THEIRS)), prefixes)
        yield f"static_assert(mi::k{name} == {theirs});"
    for theirs, name in HANDLES.items():
        yield f"MEMBER(mi::{name}, reserved2, MI_{theirs}, reserved2) MEMBER(mi::{name}, ft, MI_{theirs}, ft)"
    for name, body in re.findall(r"^(?:struct|union) (?!Handle)(\w+) \{(.*?)^\};", ours, re.S | re.M):
        yield f"static_assert(sizeof(mi::{name}) == sizeof(MI_{name}));"
        declared = re.search(rf"_MI_{name}\s*\{{(.*?)^\}}", THEIRS, re.S | re.M)[1]
        declared = " ".join(re.findall(r"MI_CALL\s*\*\s*(\w+)", declared) + re.findall(r"(\w+)[\[\]\d]*;", declared))
        for member in re.findall(r"(\w+)(?:\[\d\])?[,;]", re.sub(r"<[^;]*>", "", body)):
            yield f"MEMBER(mi::{name}, {member}, MI_{name}, {spelling(member, declared)})"


class Declarations(unittest.TestCase):
    def test_agree_with_the_sdk_for_x64_and_x86(self):
        checks = list(assertions())
        self.assertGreater(len(checks), 240)
        annotation = r"\b(_[A-Z][a-z]\w*_|__in_z_opt)\b(\((?:[^()]|\([^()]*\))*\))?"
        plain = re.sub(annotation, "", re.sub(r"(?m)^#\s*define _[A-Z][a-z].*", "", THEIRS))
        plain = re.sub(r"(?m)^#\s*if(ndef|.*defined)\s*(\(\))?\s*$", "#if 0", plain)
        source = f'#include "{OURS}"\n#include <string.h>\n#define _MSC_VER 1900\n{plain}\n#undef _MSC_VER'
        with tempfile.NamedTemporaryFile("w", suffix=".cpp") as file:
            print(source, SHAPES, *checks, sep="\n", file=file, flush=True)
            for processor in ("x86_64", "i686"):
                subprocess.run([processor + "-w64-mingw32-g++-posix", "-std=c++20", "-w", "-fsyntax-only", file.name],
                               check=True)


unittest.main()
