"""From the start of `clusctl node down` to the frame in which Chromium shows the move. Rows are as figure.hpp says."""
import importlib
import pathlib
import statistics
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/tools/ui"))
Served = importlib.import_module("served").Served
Browser = importlib.import_module("browser").Browser

RUNS = 15
LIMIT_MS = 200

# The page changes while a frame is prepared. A task that is queued then runs when that frame is painted.
AWAIT_MOVE = """
    const owner = () => document.querySelector('#groups tbody td:last-child').textContent;
    const before = owner();
    window.moved = new Promise(resolve => new MutationObserver((_, observer) => {
      if (owner() === before) return;
      observer.disconnect();
      setTimeout(() => resolve(Date.now()));
    }).observe(document.body, {subtree: true, childList: true, characterData: true}));
    return before;"""


def spread(times_ms: list[float]) -> str:
    return "%.3g ms (%.3g - %.3g)" % (statistics.median(times_ms), *statistics.quantiles(times_ms)[::2])


def measure(nodes: int, groups: int) -> None:
    shown_ms: list[float] = []
    command_ms: list[float] = []
    with Served(pathlib.Path.cwd()) as served:
        served.make_large_cluster(nodes, groups)
        served.start()
        page = Browser()
        served.callback(page.close)
        page.open(served.address)
        page.press("/", f"VM {groups - 1}")
        page.shows("#groups tbody tr:first-child", f"VM {groups - 1}")
        for _ in range(RUNS):
            time.sleep(0.5)
            node = page.script(AWAIT_MOVE)
            begin_ms = 1000 * time.time()
            served.ctl("node down", node)
            command_ms.append(1000 * time.time() - begin_ms)
            shown_ms.append(page.script("return window.moved") - begin_ms)
            served.ctl("node up --wait --clear-quarantine", node)
    title = f"ui: {nodes} nodes, {groups} groups: from the start of node down to the move on the page"
    shown = statistics.median(shown_ms)
    print("figure", f"{title} / {LIMIT_MS} ms", spread(shown_ms), f"{LIMIT_MS} ms", f"{shown / LIMIT_MS:.2f}", sep="\t")
    print("figure", "ui: the same / that command alone", spread(shown_ms), spread(command_ms),
          f"{shown / statistics.median(command_ms):.2f}", sep="\t")


measure(3, 6)
measure(64, 8000)
