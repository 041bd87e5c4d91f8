"""Entry point for `python -m bot` and `veche`.

An old Python must get as far as the check of its version, so nothing of ours is imported before it.
"""

import sys

if not (3, 11) <= sys.version_info[:2] <= (3, 14):
    sys.exit(
        "Veche needs Python 3.11 to 3.14, and this is " + sys.version.split()[0] + ": "
        'use one of those, or "uv run veche", which fetches one.'
    )

from bot.cli.main import main

if __name__ == "__main__":
    sys.exit(main())
