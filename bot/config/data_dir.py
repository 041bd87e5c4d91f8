"""The data folder: its lock, permissions, disk checks and generated secrets."""

from __future__ import annotations

import fcntl
import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from bot.config.errors import FatalError

ROOM_NEEDED = 200 * 1024 * 1024
NETWORK_DISKS = frozenset({"nfs", "nfs4", "cifs", "smb3", "smbfs", "fuse.sshfs", "fuse.glusterfs"})
LOCK = "lock"
MOUNTS = Path("/proc/mounts")


class Taken(FatalError):
    """Another process holds the data folder's lock; `pid` is its id or "unknown"."""

    def __init__(self, folder: Path, holder: str) -> None:
        super().__init__(
            f"another Veche (process {holder}) works in {folder}: stop it first, or {elsewhere()}"
        )
        self.holder = holder


@contextmanager
def opened(folder: Path) -> Iterator[None]:
    """Lock the data folder for the duration of the block, creating it if needed.

    Raises:
        DataDirLockedError: If another process holds the lock.
        FatalError: If the folder is not writable, or is on a network file system, where SQLite's
            locking is unreliable.
    """
    make_private(folder)
    if disk_kind(folder) in NETWORK_DISKS:
        raise FatalError(
            f"{folder} lies on a network disk, which cannot hold the database: {elsewhere()}"
        )
    lock = _open_lock(folder)
    try:
        _take(lock, folder)
        yield
    finally:
        os.close(lock)


def make_private(folder: Path) -> None:
    """Create the folder if needed and try to set mode 700; raise FatalError if not created."""
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as error:
        raise FatalError(f"{folder} cannot be made ({error.strerror}): {elsewhere()}") from None
    with suppress(OSError):  # another owner, or no permission bits: it may still be writable
        folder.chmod(0o700)


def elsewhere() -> str:
    """Return the advice to set another DATA_DIR, for the end of an error message."""
    return "name another folder, for example DATA_DIR=~/veche-data make run"


def disk_kind(folder: Path, *, mounts: Path = MOUNTS) -> str:
    """Return the type of the folder's file system, such as "ext4", or "" if unknown."""
    try:
        lines = mounts.read_text(encoding="utf-8", errors="replace").splitlines()
    except OSError:
        return ""
    place = folder.resolve()
    kinds = {line.split()[1].replace("\\040", " "): line.split()[2] for line in lines}
    holders = [mount for mount in kinds if place.is_relative_to(mount)]
    return kinds[max(holders, key=len)] if holders else ""


def has_room(folder: Path) -> bool:
    """Return whether at least 200 MB are free on the folder's disk."""
    return shutil.disk_usage(folder).free >= ROOM_NEEDED


def kept_secret(path: Path, *, make: Callable[[], str]) -> str:
    """Return the secret in the file; if it is missing, generate it and save it with mode 600."""
    with suppress(FileNotFoundError):
        return path.read_text(encoding="ascii").strip()
    secret = make()
    unfinished = path.with_suffix(".new")
    unfinished.touch(mode=0o600)
    unfinished.write_text(f"{secret}\n", encoding="ascii")
    unfinished.replace(path)
    return secret


def clear(folder: Path) -> None:
    """Delete everything in the folder except the lock file."""
    for path in folder.iterdir():
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        elif path.name != LOCK:
            path.unlink()


def _open_lock(folder: Path) -> int:
    try:
        return os.open(folder / LOCK, os.O_RDWR | os.O_CREAT, 0o600)
    except OSError as error:
        raise FatalError(
            f"{folder} cannot be written in ({error.strerror}): {elsewhere()}"
        ) from None


def _take(lock: int, folder: Path) -> None:
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        holder = os.read(lock, 20).decode("ascii", "replace").strip() or "unknown"
        raise Taken(folder, holder) from None
    os.ftruncate(lock, 0)
    os.write(lock, f"{os.getpid()}\n".encode())
