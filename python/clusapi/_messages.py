"""Reads the errors and warnings that clusctl prints with CLUSCTL_MESSAGES=json."""
import json
from typing import Any, Dict, List

from . import ClusterError


def _message(line: str) -> Dict[str, Any]:
    """Parses one line of clusctl's standard error.

    A line that is not a JSON message, such as output of the child of `clusctl run`, gets the level None.
    """
    try:
        message = json.loads(line)
    except ValueError:
        message = None
    is_ours = isinstance(message, dict) and "level" in message and isinstance(message.get("text"), str)
    return dict(message) if is_ours else {"level": None, "text": line}


def _with_hint(message: Dict[str, Any], key: str) -> str:
    return f"{message[key]}\nHint: {message['hint']}" if "hint" in message else str(message[key])


class _SecondResult(RuntimeError, TimeoutError):
    """Exit status 2 after output: a critical result of `clusctl health`, or the timeout of `clusctl watch`."""


def error_of(status: int, said: str, output: str = "") -> Exception:
    messages = [_message(line) for line in said.splitlines()]
    text = "\n".join(_with_hint(each, "text") for each in messages)
    # Without an error message, the exit status is the command's result, as with `clusctl health`.
    if output.strip() and not any(each["level"] == "error" for each in messages):
        return (_SecondResult if status == 2 else RuntimeError)(f"{text}\n{output}".strip())
    if status == 2:
        return TimeoutError(text)
    if status == 64:
        return ValueError(text)
    call = next((each for each in messages if "code" in each and "cause" in each), None)
    return ClusterError(call["code"], _with_hint(call, "cause")) if call else RuntimeError(text)


def warnings_in(said: str) -> List[str]:
    """Returns the texts of the warnings in `said`, which is clusctl's standard error.

    Omits warnings about unknown object names in the configured faults (topic "scenario"), because a later command may
    create those objects. Cluster.close() reports the names that never matched.
    """
    return [each["text"] for each in map(_message, said.splitlines())
            if each["level"] == "warning" and each.get("topic") != "scenario"]
