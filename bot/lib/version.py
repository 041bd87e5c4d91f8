"""The version of this release, and the Pythons that it runs on.

The build runs this file too: an old pip blames a dependency before it reads `requires-python`.
"""

import sys

if not (3, 11) <= sys.version_info[:2] <= (3, 14):
    sys.exit(
        "Veche needs Python 3.11 to 3.14, and this is " + sys.version.split()[0] + ": "
        'use one of those, or "uv run veche", which fetches one.'
    )

VERSION = "1.5.0"
