"""The advisory lock that makes one connection the only writer of a cluster.

The lock belongs to the writing connection itself, so a process that has lost it cannot write.
"""

from __future__ import annotations

import socket
import threading
from contextlib import suppress

import psycopg
from psycopg import sql

from storage.database import ClusterOwnedError, DatabaseUnavailableError
from storage.postgresql.adapter import Adapter

RELEASE_TIMEOUT_SECONDS = 2.0
OTHER_ROLE = "another role"

_LOCK_CLASS = int.from_bytes(b"vech")
"""The upper half of a lock's key. The lower half is the OID of the cluster's schema."""

# The server reads its locks and its sessions at different moments. The subquery makes it read the
# sessions last: in a join, a new holder could still have the name that it connected with.
_FIND_OWNER = """
SELECT (
    SELECT CASE a.usename WHEN session_user THEN a.application_name ELSE :other_role END
    FROM pg_stat_activity a WHERE a.pid = l.pid
)
FROM pg_locks l
JOIN pg_namespace n ON n.oid = l.objid AND n.nspname = :name
JOIN pg_database d ON d.oid = l.database AND d.datname = current_database()
WHERE l.locktype = 'advisory' AND l.granted AND CAST(l.classid AS BIGINT) = :lock_class
"""
_CAN_USE = """
SELECT COALESCE(
    (SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = :name),
    has_database_privilege(current_database(), 'CREATE')
)
"""


def take_ownership(connection: Adapter) -> None:
    """Lock the connection's schema until it disconnects, creating the schema if there is none.

    Raises:
        ClusterOwnedError: If another connection has the lock.
    """
    oid = ensure_schema(connection, connection.location.schema)
    key = _LOCK_CLASS << 32 | oid
    is_locked = connection.execute("SELECT pg_try_advisory_lock(:key)", {"key": key}).fetchone()[0]
    if not is_locked:
        raise ClusterOwnedError


def release_ownership(connection: Adapter) -> None:
    """Release the lock before closing: after a disconnection the server does so a moment later.

    The connection is cut if the server does not answer within RELEASE_TIMEOUT_SECONDS.
    """
    with (
        suppress(DatabaseUnavailableError, psycopg.Error),
        socket.socket(fileno=socket.dup(connection.driver.fileno())) as same_socket,
    ):
        timer = threading.Timer(RELEASE_TIMEOUT_SECONDS, same_socket.shutdown, [socket.SHUT_RDWR])
        timer.start()
        try:
            connection.execute("SELECT pg_advisory_unlock_all()")
        finally:
            timer.cancel()
            timer.join()


def find_owner(connection: Adapter) -> str | None:
    """Return the name that the holder of the schema's lock gave; None if the lock is free.

    Any role can take an advisory lock. The name is OTHER_ROLE unless our own role gave it.
    """
    params = {
        "name": connection.location.schema,
        "lock_class": _LOCK_CLASS,
        "other_role": OTHER_ROLE,
    }
    row = connection.execute(_FIND_OWNER, params).fetchone()
    return row[0] if row else None


def can_use_schema(connection: Adapter) -> bool:
    """Return whether the role may use the connection's schema, or create it if it is missing."""
    return bool(connection.execute(_CAN_USE, {"name": connection.location.schema}).fetchone()[0])


def ensure_schema(connection: Adapter, name: str) -> int:
    """Create a schema unless it exists, and return its OID. Call it outside a transaction."""
    find = "SELECT oid FROM pg_namespace WHERE nspname = :name"
    while not (row := connection.execute(find, {"name": name}).fetchone()):
        # Another process may create it at the same moment.
        with suppress(psycopg.errors.UniqueViolation, psycopg.errors.DuplicateSchema):
            connection.execute(sql.SQL("CREATE SCHEMA {}").format(sql.Identifier(name)).as_string())
    return int(row[0])
