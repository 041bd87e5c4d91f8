"""Entry point for `python -m bot` and `veche`.

An old Python must get as far as the check of its version, so nothing of ours is imported before it.
"""

import sys

import bot.lib.version  # noqa: F401 - it refuses another Python
from bot.cli.main import main

if __name__ == "__main__":
    sys.exit(main())
