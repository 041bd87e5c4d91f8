"""Members' latency behind the shipped nginx file while floods and malicious emails arrive."""

from __future__ import annotations

import asyncio
import itertools
import os
import re
import resource
import shutil
import socket
import sys
import time
from collections import deque
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path

import httpx

from bot.channels.email.poller import POLL_INTERVAL_SECONDS
from bot.channels.web.sessions import Authenticator, Visitor
from bot.features.people.accounts.rules import SESSION_TTL
from bot.lib.address import email_address, telegram_address
from storage.sqlite import open_database
from storage.store import Store
from tests.bench.actions import open_ballot
from tests.bench.cluster import account_of, create_cluster
from tests.bench.effort import Effort
from tests.bench.processes import run_bot, run_process
from tests.bench.results import Pair, Result, compare, p99
from tests.support.bot_process import free_port
from tests.support.imap_server import serve_imap
from tests.support.paths import ROOT
from tests.support.smtp_server import SENDER, serve_smtp

HOST = "cluster.example.org"
SECRET = "a fixed benchmark secret that is long enough to be accepted"
AUTH = Authenticator(SECRET, is_secure=True)
MEMBERS = 300
WARM_UP_SECONDS = 2
PHASE_SECONDS = POLL_INTERVAL_SECONDS * 0.6
"""Puts the bot's second poll of the mailbox into the phase under attack."""
ATTACKS_PER_SECOND = 80
UNFINISHED_REQUESTS = 1200
UNFINISHED_LOGIN = (
    f"POST /login HTTP/1.1\r\nHost: {HOST}\r\nContent-Length: 99\r\n"
    "Content-Type: application/x-www-form-urlencoded\r\n\r\nemail="
).encode()
EMAILS = (
    b'Content-Type: text/plain; a="' + b";" * 54_000 + b"\r\n\r\nHello",
    b"Content-Type: message/rfc822\r\n\r\n" * 1100 + b"\r\nHello",
)
NGINX_MAIN_CONFIG = """
daemon off;
pid nginx.pid;
worker_processes auto;
events { worker_connections 768; }
http {
    access_log off;
    client_body_temp_path body;
    proxy_temp_path proxy;
    fastcgi_temp_path unused;
    uwsgi_temp_path unused;
    scgi_temp_path unused;
    include veche.conf;
}
"""
"""The numbers of workers and connections are Debian's defaults."""


async def measure(effort: Effort) -> list[Result]:
    sys.setrecursionlimit(20_000)  # for the IMAP server, which runs in this process
    rounds = await effort.repeat(_under_attack_and_at_rest)
    return [compare("hostile.interactive_p99", rounds, "ms", against="at rest", goal=2)]


async def _under_attack_and_at_rest(folder: Path, _effort: Effort) -> Pair:
    """Return the p99 milliseconds of one press in Telegram plus one page view."""
    sessions = await _create_signed_in_members(folder)
    members = itertools.cycle(sessions)
    async with serve_smtp() as smtp, serve_imap() as inbox:
        for email in EMAILS:  # in advance, because the IMAP server is slow to parse them too
            await inbox.deliver(b"From: mallory@example.org\r\n" + email, is_read=True)
        mail = {"MAIL_URL": smtp.url, "MAIL_FROM": SENDER, "MAILBOX_URL": inbox.url}
        async with (
            run_bot(folder, PUBLIC_URL=f"https://{HOST}", **mail) as bot,
            _run_nginx(folder, bot.port) as port,
            httpx.AsyncClient(trust_env=False, timeout=60) as client,
        ):

            async def act_as_member() -> float:
                member = next(members)
                await bot.api.wait_for_poll()
                milliseconds = await open_ballot(bot.api, member)
                url, headers = f"http://127.0.0.1:{port}/", _headers(sessions[member])
                page = (await client.get(url, headers=headers)).raise_for_status()
                return milliseconds + 1000 * page.elapsed.total_seconds()

            await _sample(act_as_member, WARM_UP_SECONDS)
            at_rest = await _sample(act_as_member, PHASE_SECONDS)
            await inbox.mark_all_unread()
            command = (sys.executable, "-m", __name__, str(port))
            async with run_process(command, folder, {}) as attacker:
                while not smtp.received and attacker.returncode is None:
                    await asyncio.sleep(0.1)
                under_attack = await _sample(act_as_member, PHASE_SECONDS)
                assert attacker.returncode is None, "the attacker stopped early"
                assert await inbox.count_unread() < len(EMAILS), "no email has been read"
    return p99(under_attack), p99(at_rest)


async def _create_signed_in_members(folder: Path) -> dict[int, Visitor]:
    """Create a cluster, and return its members' sessions by organisation id."""
    database_path = await create_cluster(folder, MEMBERS)
    secret_file = database_path.with_name("page_secret")
    secret_file.touch(mode=0o600)
    secret_file.write_text(SECRET, encoding="utf-8")
    members = range(1, MEMBERS + 1)
    sessions = {id_: Visitor.new(telegram_address(account_of(id_))) for id_ in members}

    def sign_in(store: Store) -> None:
        for visitor in sessions.values():
            store.sessions.add(visitor.session, visitor.address, datetime.now(UTC) + SESSION_TTL)

    database = await open_database(database_path)
    await database.transaction(sign_in)
    await database.close()
    return sessions


@asynccontextmanager
async def _run_nginx(folder: Path, bot_port: int) -> AsyncIterator[int]:
    """Run deploy/nginx.conf on loopback, without TLS; yield its port."""
    nginx = shutil.which("nginx", path=f"{os.environ['PATH']}:/usr/sbin")
    assert nginx, 'nginx was not found: run "sudo apt install nginx-light"'
    port = free_port()
    site = (ROOT / "deploy" / "nginx.conf").read_text(encoding="utf-8")
    for pattern, replacement in {
        r"listen 80\b": f"listen 127.0.0.1:{free_port()}",
        r"listen 443 ssl": f"listen 127.0.0.1:{port}",
        r"ssl_certificate.*": "",
        r"127\.0\.0\.1:8080": f"127.0.0.1:{bot_port}",
    }.items():
        site, count = re.subn(pattern, replacement, site)
        assert count, f"deploy/nginx.conf has no {pattern}"
    (folder / "veche.conf").write_text(site, encoding="utf-8")
    (folder / "nginx.conf").write_text(NGINX_MAIN_CONFIG, encoding="utf-8")
    folder.chmod(0o711)  # under root, the workers run as nobody
    command = (nginx, "-p", str(folder), "-c", "nginx.conf", "-e", "stderr")
    async with run_process(command, folder, {}) as process:
        while not (folder / "nginx.pid").exists():  # written once it listens
            assert process.returncode is None, "nginx has stopped"
            await asyncio.sleep(0.02)
        yield port


def _headers(visitor: Visitor) -> dict[str, str]:
    return {"host": HOST, "cookie": f"{AUTH.cookie_name}={AUTH.cookie_value(visitor)}"}


async def _sample(act: Callable[[], Awaitable[float]], seconds: float) -> list[float]:
    latencies, ends_at = [], time.monotonic() + seconds
    while time.monotonic() < ends_at:
        latencies.append(await act())
        await asyncio.sleep(0.04)  # stays within Telegram's rate limit
    return latencies


def attack(port: int) -> None:
    """Attack until killed.

    Sends up to 80 unfinished requests, 80 GETs, 8 sign-in requests and 8 texts of 1 MB a second.
    The unfinished ones have their own address: once they reach nginx's limit of connections, it
    would keep all the others from the bot too.
    """
    resource.setrlimit(resource.RLIMIT_NOFILE, (2 * UNFINISHED_REQUESTS,) * 2)
    visitor = Visitor.new(email_address("mallory@example.org"))
    headers = _headers(visitor) | {"content-type": "application/x-www-form-urlencoded"}
    text = f"page={AUTH.create_csrf_token(visitor)}&text={'a' * 1_000_000}".encode()
    connections: deque[socket.socket] = deque(maxlen=UNFINISHED_REQUESTS)
    url, started_at = f"http://127.0.0.1:{port}", time.monotonic()
    transport = httpx.HTTPTransport(local_address="127.0.0.2")
    with httpx.Client(base_url=url, headers={"host": HOST}, transport=transport) as client:
        for number in itertools.count():
            time.sleep(max(0, started_at + number / ATTACKS_PER_SECOND - time.monotonic()))
            with suppress(ConnectionError):
                connections.append(
                    socket.create_connection(("127.0.0.1", port), source_address=("127.0.0.3", 0))
                )
                connections[-1].sendall(UNFINISHED_LOGIN)
            with suppress(httpx.TransportError):
                client.get("/login")
                if number % 10 == 0:
                    client.post("/login", data={"email": f"victim+{number}@example.org"})
                    client.post("/press", content=text, headers=headers)


if __name__ == "__main__":
    attack(int(sys.argv[1]))
