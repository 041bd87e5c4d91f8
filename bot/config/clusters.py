"""The clusters of a process: one per file in CLUSTERS_DIR, or else the one of its own settings."""

from __future__ import annotations

import os
import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from urllib.parse import unquote, urlsplit

from bot.config.env_file import (
    check_env_file,
    read_filled_values,
    resolve_secret_files,
    select_values,
)
from bot.config.errors import SettingsError
from bot.config.postgres_driver import check_postgres_driver
from bot.config.settings import Settings, allowed_env_names, secret_field_names

PROCESS_SETTINGS = (
    "clusters_dir",
    "data_dir",
    "secret_key",
    "worker_url",
    "http_host",
    "http_port",
    "log_level",
    "log_format",
    "veche_env",
    "test_clock_file",
    "fail_point",
)
"""The settings of the whole process, which a cluster's file cannot set."""
INHERITED_SETTINGS = (
    "database_url",
    "telegram_api_url",
    "proxy_url",
    "operator_contact",
    "time_zone",
    "country",
    "default_language",
    "operator_name",
    "operator_address",
    "messages_per_second",
    "plugins",
)
"""The settings that come from the process unless the cluster's file sets them."""

_ALERT_SETTINGS = (
    "bot_token",
    "telegram_api_url",
    "proxy_url",
    "mail_url",
    "mail_from",
    "public_url",
    "operator_contact",
    "cluster_name",
)
"""The settings that are needed to tell the operator of a cluster's invalid file."""

CLUSTERS_FOLDER = "clusters"
_NAME = re.compile(r"[a-z0-9][a-z0-9_-]{0,39}")
"""Matches the name of a cluster.

It must be safe as a folder's name, and fit into a schema's name, which PostgreSQL cuts off at 63
bytes.
"""


@dataclass(frozen=True)
class ClusterConfig:
    """A cluster's settings, or the reason why it cannot be served."""

    name: str
    settings: Settings | None
    """Its settings; None if there is a `problem`."""
    problem: str = ""
    public_url: str = ""
    """Its PUBLIC_URL, which is known even if other settings are invalid; "" if there is none."""
    webhook_url: str = ""
    """Its WEBHOOK_URL, on the same terms."""
    alert_settings: Settings | None = None
    """If there is a `problem`, enough settings to tell the operator, unless those are wrong."""


def read_clusters(process: Settings, name: str | None = None) -> list[ClusterConfig]:
    """Return all clusters, or the one that `--cluster` names.

    Clusters that share a token, an address, a mailbox or a database file are all invalid.

    Raises:
        SettingsError: If the process's own settings are wrong, or there is no such cluster.
    """
    check_postgres_driver(process)
    if process.clusters_dir is None:
        only_cluster = ClusterConfig(
            process.cluster_id,
            process,
            public_url=process.public_url,
            webhook_url=process.webhook_url,
        )
        clusters = [only_cluster]
    else:
        clusters = _reject_conflicts(_read_folder(process.clusters_dir, process))
    selected = _select_by_name(clusters, name)
    if not selected:
        names = ", ".join(cluster.name for cluster in clusters)
        raise SettingsError(f"--cluster: CLUSTERS_DIR has no such cluster; allowed: {names}")
    return selected


def reread_clusters(
    process: Settings, present: Sequence[ClusterConfig], name: str | None = None
) -> tuple[list[ClusterConfig], dict[str, str]]:
    """Return the clusters to serve from now on, and by name the problem of each refused file.

    A `present` cluster with valid settings keeps them if its file has become invalid, and wins a
    conflict with a new or changed file. `name` is as in `read_clusters`.

    Raises:
        SettingsError: If there is no CLUSTERS_DIR, or it has no clusters.
    """
    if process.clusters_dir is None:
        raise SettingsError("there is no CLUSTERS_DIR; restart the bot to apply new settings")
    running = {cluster.name: cluster for cluster in present if cluster.settings}
    wanted = {cluster.name: cluster for cluster in _read_folder(process.clusters_dir, process)}
    problems: dict[str, str] = {}
    # A cluster that falls back to its old settings may conflict with another new file, so the
    # check is repeated until no more clusters fall back.
    while True:
        checked = _reject_conflicts(list(wanted.values()))
        refused = {cluster.name: cluster.problem for cluster in checked if cluster.problem}
        problems = refused | problems  # the first problem of each cluster stays
        fallbacks = {
            refused_name: running[refused_name]
            for refused_name in refused
            if refused_name in running
        }
        if all(wanted[cluster.name] == cluster for cluster in fallbacks.values()):
            break
        wanted |= fallbacks
    clusters = [fallbacks.get(cluster.name, cluster) for cluster in checked]
    return _select_by_name(clusters, name), problems


def _select_by_name(clusters: list[ClusterConfig], name: str | None) -> list[ClusterConfig]:
    if name is None:
        return clusters
    return [cluster for cluster in clusters if cluster.name == name]


def find_cluster(process: Settings, name: str | None) -> Settings:
    """Return the settings of the cluster that a command is meant for, or raise SettingsError."""
    clusters = read_clusters(process, name)
    if process.clusters_dir and name is None:
        names = ", ".join(cluster.name for cluster in clusters)
        raise SettingsError(f"--cluster: it is required with CLUSTERS_DIR; allowed: {names}")
    [cluster] = clusters
    if cluster.settings is None:
        raise SettingsError(f"{name}: {cluster.problem}")
    return cluster.settings


def cluster_file(folder: Path, name: str | None) -> Path:
    """Return the file of a cluster that need not exist yet; raise SettingsError for a bad name."""
    if not _NAME.fullmatch(name or ""):
        raise SettingsError(
            "--cluster: CLUSTERS_DIR requires a name; allowed: up to 40 of a-z 0-9 _ -"
        )
    return folder / f"{name}.env"


def is_process_setting(name: str) -> bool:
    """Return whether a lower-case name is one of PROCESS_SETTINGS, or that of its secret's file."""
    return name in PROCESS_SETTINGS or name.removesuffix("_file") in PROCESS_SETTINGS


def host_name(url: str) -> str:
    """Return the URL's host in lower-case ASCII and without the port; "" if it has none."""
    try:
        return (urlsplit(url).hostname or "").rstrip(".").encode("idna").decode()
    except ValueError:
        return ""


def webhook_address(url: str) -> tuple[str, str]:
    """Return the (host, path) by which a request to this webhook is recognised."""
    host = host_name(url)
    if not host:
        return "", ""
    return host, unquote(urlsplit(url).path) or "/"


def _read_folder(folder: Path, process: Settings) -> list[ClusterConfig]:
    if process.database_url.get_secret_value() and not process.uses_postgres:
        raise SettingsError(
            "DATABASE_URL: clusters cannot share an SQLite file; "
            "allowed with CLUSTERS_DIR: postgresql://user:password@host/database, or nothing"
        )
    paths = sorted(folder.glob("[!.]*.env"))
    if not paths:
        raise SettingsError(
            "CLUSTERS_DIR: no clusters found; allowed: a readable folder with <name>.env files"
        )
    return [_read_cluster(path, process) for path in paths]


def _read_cluster(path: Path, process: Settings) -> ClusterConfig:
    """Read one cluster's file. Whatever is wrong with it becomes the cluster's `problem`."""
    values: dict[str, str] = {}
    with suppress(OSError, SettingsError):  # `check_env_file` reports these
        values = read_filled_values(path)
    cluster = ClusterConfig(
        name=os.fsencode(path.stem).decode(errors="backslashreplace"),
        settings=None,
        public_url=values.get("public_url", ""),
        webhook_url=values.get("webhook_url", ""),
    )
    try:
        return replace(cluster, settings=_build_settings(path, values, process))
    except SettingsError as error:
        problem = str(error).replace("\n", ". ")
    except Exception as error:  # noqa: BLE001 - no file may stop the other clusters
        problem = f"{path.name}: a value cannot be used ({type(error).__name__}); check its paths"
    alert_settings = None
    with suppress(SettingsError):
        alert_settings = _combine(path, select_values(values, _ALERT_SETTINGS), process)
    return replace(cluster, problem=problem, alert_settings=alert_settings)


def _combine(path: Path, values: dict[str, str], process: Settings) -> Settings:
    """Return the settings of the process that apply to a cluster, overridden by its own values."""
    combined = {name: getattr(process, name) for name in (*PROCESS_SETTINGS, *INHERITED_SETTINGS)}
    combined |= resolve_secret_files(values, secrets=secret_field_names())
    combined["data_dir"] = process.data_dir / CLUSTERS_FOLDER / path.stem
    return Settings.for_cluster(path.stem, combined)


def _build_settings(path: Path, values: dict[str, str], process: Settings) -> Settings:
    if not _NAME.fullmatch(path.stem):
        raise SettingsError("the file's name is invalid; allowed: up to 40 of a-z 0-9 _ -")
    check_env_file(path, allowed_names=allowed_env_names(), secrets=secret_field_names())
    for name in values:
        if is_process_setting(name):
            raise SettingsError(
                f"{name.upper()}: it applies to the whole process; "
                "allowed: in the environment or .env, not in a cluster's file"
            )
    settings = _combine(path, values, process)
    if not settings.has_channel:
        raise SettingsError(
            "BOT_TOKEN: it is empty, and so is MAIL_URL; allowed: either in the cluster's own file"
        )
    check_postgres_driver(settings)
    settings.check_secret_key()
    return settings


def _reject_conflicts(clusters: list[ClusterConfig]) -> list[ClusterConfig]:
    """Return the clusters, with a `problem` instead of settings in those that conflict."""
    problems = _find_misplaced_webhooks(clusters) | _find_shared_claims(clusters)
    checked = []
    for cluster in clusters:
        problem = problems.get(cluster.name, "")
        if problem:
            checked.append(
                replace(cluster, settings=None, problem=problem, alert_settings=cluster.settings)
            )
        else:
            checked.append(cluster)
    return checked


def _find_shared_claims(clusters: list[ClusterConfig]) -> dict[str, str]:
    """Return, by name, a problem for each cluster that shares a token or an address with another.

    Both are rejected, because the wrong one would receive the messages of the other's members.
    """
    names_by_claim = defaultdict(list)
    for cluster in clusters:
        if cluster.settings:
            for claim in _list_claims(cluster.settings):
                names_by_claim[claim].append(cluster.name)
    problems = {}
    for (setting, _value), names in names_by_claim.items():
        if len(names) > 1:
            sharers = " and ".join(names)
            problem = f"{setting}: it is the same in {sharers}; allowed: one for each cluster"
            problems.update(dict.fromkeys(names, problem))
    return problems


def _find_misplaced_webhooks(clusters: list[ClusterConfig]) -> dict[str, str]:
    """Return, by name, a problem for each cluster whose webhook is on another's website."""
    names_by_host = {
        host_name(cluster.public_url): cluster.name for cluster in clusters if cluster.public_url
    }
    problems = {}
    for cluster in clusters:
        owner = names_by_host.get(host_name(cluster.webhook_url), cluster.name)
        if cluster.settings and cluster.webhook_url and owner != cluster.name:
            problem = f"WEBHOOK_URL: its host serves the pages of {owner}; allowed: another host"
            problems[cluster.name] = problem
    return problems


def _list_claims(settings: Settings) -> Iterator[tuple[str, object]]:
    """Yield (setting, value) for everything that only one cluster can use."""
    if settings.has_bot_token:
        yield "BOT_TOKEN", settings.bot_token.get_secret_value().partition(":")[0]
    if settings.public_url:
        yield "PUBLIC_URL", host_name(settings.public_url)
    if settings.webhook_url:
        yield "WEBHOOK_URL", webhook_address(settings.webhook_url)
    if settings.has_mailbox:
        mailbox = urlsplit(settings.mailbox_url.get_secret_value())
        yield "MAILBOX_URL", (mailbox.hostname, unquote(mailbox.username or "").lower())
    if not settings.uses_postgres:
        yield "DATABASE_URL", os.path.realpath(settings.database_path)
