"""A checkout of the previous release, for the figures that are measured side by side with it."""

from __future__ import annotations

import atexit
import compileall
import io
import shutil
import subprocess
import sys
import tempfile
import zipfile
from functools import cache
from pathlib import Path

from tests.support.paths import ROOT

PREVIOUS_VERSION = "1.1.0"
PREVIOUS_COMMIT = "df3ee466"


@cache
def previous_checkout() -> Path | None:
    """Return a folder with the previous release's files, compiled. It is deleted at exit.

    Run this interpreter with that folder as its working directory.

    Returns:
        None, after a note on stderr, if git or the commit is missing, as in a shallow clone or
        a source archive. The caller then leaves out the comparison.
    """
    command = ["git", "archive", "--format=zip", "-0", PREVIOUS_COMMIT]
    try:
        archived = subprocess.run(command, cwd=ROOT, capture_output=True, check=True)
    except (FileNotFoundError, subprocess.CalledProcessError):
        print(
            f"Not compared with {PREVIOUS_VERSION}: git cannot read the commit {PREVIOUS_COMMIT}. "
            "Use a clone with the whole history.",
            file=sys.stderr,
        )
        return None
    folder = Path(tempfile.mkdtemp(prefix="veche-previous-"))
    atexit.register(shutil.rmtree, folder)
    with zipfile.ZipFile(io.BytesIO(archived.stdout)) as archive:
        archive.extractall(folder)
    for package in ("bot", "storage"):
        compileall.compile_dir(folder / package, quiet=1)
    return folder
