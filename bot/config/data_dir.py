"""The data folder: its lock, permissions, disk checks and generated secrets."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from bot.config.errors import FatalError
from bot.lib.platform_support import lock_file

MIN_FREE_BYTES = 200 * 1024 * 1024
NETWORK_FILESYSTEMS = frozenset(
    {"nfs", "nfs4", "cifs", "smb3", "smbfs", "fuse.sshfs", "fuse.glusterfs"}
)
FOLDER_HINT = "use another folder, for example DATA_DIR=~/veche-data in .env"
LOCK_NAME = "lock"
MOUNTS = Path("/proc/mounts")

WEB_SECRET_FILE = "page_secret"  # noqa: S105 - a file name
"""The file with the key that signs cookies and sign-in links. It is generated if missing."""


class DataDirLockedError(FatalError):
    """Another process holds the data folder's lock."""


@contextmanager
def exclusive_lock(folder: Path) -> Iterator[None]:
    """Lock the data folder for the duration of the block, creating it if needed.

    Raises:
        DataDirLockedError: If another process holds the lock.
        FatalError: If the folder is not writable, or is on a network file system, where SQLite's
            locking is unreliable.
    """
    ensure_private_dir(folder)
    if filesystem_type(folder) in NETWORK_FILESYSTEMS:
        raise FatalError(f"{folder} is on a network disk, unsafe for SQLite: {FOLDER_HINT}")
    lock_fd = _open_lock_file(folder)
    try:
        _acquire_lock(lock_fd, folder)
        yield
    finally:
        os.close(lock_fd)


def ensure_private_dir(folder: Path) -> None:
    """Create the folder if needed and try to set mode 700; raise FatalError if not created."""
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as error:
        raise FatalError(f"{folder} cannot be created ({error.strerror}): {FOLDER_HINT}") from None
    with suppress(OSError):  # another owner, or no permission bits: it may still be writable
        folder.chmod(0o700)


def filesystem_type(folder: Path, *, mounts: Path = MOUNTS) -> str:
    """Return the type of the folder's file system, such as "ext4", or "" if unknown."""
    try:
        lines = mounts.read_text(encoding="utf-8", errors="replace").splitlines()
    except OSError:
        return ""
    path = folder.resolve()
    type_by_mount = {}
    for line in lines:
        _device, mount_point, type_name, *_options = line.split()
        type_by_mount[mount_point.replace("\\040", " ")] = type_name  # an escaped space
    for parent in (path, *path.parents):
        if str(parent) in type_by_mount:
            return type_by_mount[str(parent)]
    return ""


def has_free_space(folder: Path) -> bool:
    """Return whether at least 200 MB are free on the folder's disk."""
    return shutil.disk_usage(folder).free >= MIN_FREE_BYTES


def read_or_create_secret(path: Path, *, generate: Callable[[], str]) -> str:
    """Return the secret in the file; if it is missing, generate it and save it with mode 600."""
    with suppress(FileNotFoundError):
        return path.read_text(encoding="ascii").strip()
    secret = generate()
    temp_path = path.with_suffix(".new")
    temp_path.touch(mode=0o600)
    temp_path.write_text(f"{secret}\n", encoding="ascii")
    temp_path.replace(path)
    return secret


def clear(folder: Path, *, keep: Path | None = None) -> None:
    """Delete everything in the folder except the lock file and `keep`."""
    for path in set(folder.iterdir()) - {keep}:
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        elif path.name != LOCK_NAME:
            path.unlink()


def _open_lock_file(folder: Path) -> int:
    try:
        return os.open(folder / LOCK_NAME, os.O_RDWR | os.O_CREAT, 0o600)
    except OSError as error:
        raise FatalError(f"{folder} is not writable ({error.strerror}): {FOLDER_HINT}") from None


def _acquire_lock(lock_fd: int, folder: Path) -> None:
    try:
        lock_file(lock_fd)
    except OSError:
        pid = os.read(lock_fd, 20).decode("ascii", "replace").strip() or "unknown"
        message = f"another Veche (process {pid}) is using {folder}: stop it first"
        raise DataDirLockedError(message) from None
    os.ftruncate(lock_fd, 0)
    os.write(lock_fd, f"{os.getpid()}\n".encode())
