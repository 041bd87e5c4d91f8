"""The lock on the data folder, tested against a second process."""

from __future__ import annotations

import subprocess
import sys

import pytest

from bot.config import data_dir
from bot.config.errors import FatalError

HOLD_LOCK_SCRIPT = """
import sys
from pathlib import Path
from bot.config.data_dir import exclusive_lock
with exclusive_lock(Path(sys.argv[1])):
    print("held", flush=True)
    sys.stdin.read()
"""


@pytest.fixture
def other_process(tmp_path):
    """A process that holds the lock on `data` until it is killed."""
    command = [sys.executable, "-c", HOLD_LOCK_SCRIPT, str(tmp_path / "data")]
    holder = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    assert holder.stdout.readline() == "held\n"
    yield holder
    holder.kill()
    holder.communicate()


def test_second_process_is_refused_with_the_holders_pid(tmp_path, other_process):
    with (
        pytest.raises(FatalError, match=f"process {other_process.pid}.*stop it"),
        data_dir.exclusive_lock(tmp_path / "data"),
    ):
        pytest.fail("two processes hold one folder")


def test_killed_process_releases_the_lock(tmp_path, other_process):
    other_process.kill()
    other_process.wait()
    with data_dir.exclusive_lock(tmp_path / "data"):
        assert (tmp_path / "data" / "lock").read_text().strip() != str(other_process.pid)
