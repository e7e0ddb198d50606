"""Compares the output that the manual shows with what a command prints."""
import re


def split(transcript):
    """Returns the commands of a transcript, each with the lines below it."""
    return [(command, shown) for command, *shown in map(str.splitlines, re.split(r"(?m)^\$ ", transcript)[1:])]


def assert_shown(shown, output):
    """Expects the lines in the output, in order. `...`, times, counts and folders may vary."""
    lines = map(str.strip, output.splitlines())
    for line in shown:
        pattern = ".*".join(map(re.escape, re.split(r"\.\.\.|\d+(?= us| runs)|/src/", line.strip())))
        assert any(re.fullmatch(pattern, each) for each in lines), f"{line}\nis not in\n{output}"
