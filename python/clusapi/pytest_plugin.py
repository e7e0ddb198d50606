"""The fixture `cluster` of pytest. pip registers it. Without pip, a conftest.py or a file of tests gets it by

    pytest_plugins = ["clusapi.pytest_plugin"]
"""
from __future__ import annotations

import os
import sys
from typing import Any, Generator, Iterator

import pytest

from . import _turn
from .testing import Cluster

_HAS_PASSED = pytest.StashKey[bool]()
_HAS_CLUSTER = pytest.StashKey[bool]()


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "cluster(*nodes, **options): the arguments of clusapi.testing.Cluster")


@pytest.fixture
def cluster(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """A cluster of N1, N2 and N3 for this test alone. The marker `cluster` takes the arguments of Cluster."""
    request.node.stash[_HAS_CLUSTER] = True
    options: dict[str, Any] = {"folder": tmp_path_factory.mktemp("cluster")}
    for marker in reversed(list(request.node.iter_markers("cluster"))):  # that of the test overrides that of its module
        if marker.args:
            if "nodes" in marker.kwargs or (len(marker.args) > 1 and not all(isinstance(x, str) for x in marker.args)):
                raise TypeError("the marker takes its nodes once, as names or as one list, and all else by keyword")
            options["nodes"] = marker.args if len(marker.args) > 1 else marker.args[0]
        options.update(marker.kwargs)
    if options.get("file"):
        options["file"] = request.path.parent / os.path.expanduser(options["file"])
    with Cluster(**options) as made:
        yield made
        if not request.node.stash.get(_HAS_PASSED, True):  # a test that ends early leaves handles and faults
            made._fails_on_warnings = False


@pytest.hookimpl(hookwrapper=True)  # type: ignore[misc]  # pluggy has no types before 1.3
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any, None]:
    """Adds the end of the log to the report of a test that has failed."""
    report = (yield).get_result()
    item.stash[_HAS_PASSED] = report.passed
    made = getattr(item, "funcargs", {}).get("cluster")
    if report.failed and isinstance(made, Cluster):
        report.sections.append(("Cluster log", made.failure_report()))


@pytest.hookimpl(hookwrapper=True)  # type: ignore[misc]
def pytest_fixture_setup() -> Generator[None, Any, None]:
    yield from _abandon_cluster_after_failure()


@pytest.hookimpl(hookwrapper=True)  # type: ignore[misc]
def pytest_runtest_call(item: pytest.Item) -> Generator[None, Any, None]:
    yield from _abandon_cluster_after_failure()
    _advise_of_unused_marker(item)


def pytest_itemcollected(item: pytest.Item) -> None:
    """The marker of a class or module has an effect if any of its tests has the fixture."""
    if "cluster" in getattr(item, "fixturenames", ()):
        for node in item.listchain():
            node.stash[_HAS_CLUSTER] = True


def _advise_of_unused_marker(item: pytest.Item) -> None:
    """The marker does not request the fixture itself, because the test may open a Cluster of its own."""
    marked = [node for node, each in item.iter_markers_with_node("cluster") if each.args or each.kwargs]
    if _HAS_CLUSTER in item.stash or all(_HAS_CLUSTER in node.stash for node in marked):
        return
    text = 'The marker "cluster" has no effect, because the test lacks the argument "cluster".'
    try:
        item.warn(pytest.PytestWarning(text))
    except pytest.PytestWarning:  # a filter turns warnings into errors
        print("Warning:", text, file=sys.stderr)


def _abandon_cluster_after_failure() -> Generator[None, Any, None]:
    """pytest keeps the traceback of a failure, and with it a Cluster that the failed step has left open."""
    before = _turn.holder
    if (yield).excinfo and _turn.holder and _turn.holder is not before:
        _turn.holder.abandon()
