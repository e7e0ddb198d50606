"""Checks that creations and deletions of registry keys are linearizable: each takes effect at one moment between its begin and its
end, and answers as a single registry would then. Keys are independent, so each is checked alone."""
import collections

from machines import UNAVAILABLE

CREATED, OPENED, NOT_FOUND = 1, 2, 2


def after(call, exists):
    """Returns whether the key exists after the call, or None when the call cannot have answered so."""
    if call.verb == "create":
        fits = call.status == 0 and call.number == (OPENED if exists else CREATED)
    else:
        fits = call.status == (0 if exists else NOT_FOUND)
    return call.verb == "create" if fits or call.status == UNAVAILABLE else None


def is_linearizable(calls):
    """A call that failed for want of a majority has done nothing. If its cause says that it may have, it takes effect at any time
    after its begin, or never."""
    calls = [call for call in calls if call.status != UNAVAILABLE or "may have been made" in call.cause]
    todo, seen = [(frozenset(calls), False)], set()
    while todo:
        left, exists = todo.pop()
        ends = [call.end for call in left if call.status != UNAVAILABLE]
        if not ends:
            return True
        first_end = min(ends)
        for call in left:
            if call.begin <= first_end and (state := (left - {call}, after(call, exists)))[1] is not None and state not in seen:
                seen.add(state)
                todo.append(state)
    return False


def violations(calls):
    """Returns the calls of each key that has no such order."""
    by_key = collections.defaultdict(list)
    for call in calls:
        by_key[call.key].append(call)
    return [sorted(each, key=lambda call: call.begin) for each in by_key.values() if not is_linearizable(each)]
