"""The browser, as the core's browser tests have it."""

from tests.system.browser.conftest import browser

__all__ = ["browser"]
