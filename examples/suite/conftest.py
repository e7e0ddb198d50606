import pytest


def pytest_configure(config: pytest.Config) -> None:
    # Needed only if the package comes from PYTHONPATH instead of pip. Unlike pytest_plugins, it works in any folder.
    config.pluginmanager.import_plugin("clusapi.pytest_plugin")
