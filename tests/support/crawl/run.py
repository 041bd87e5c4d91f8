"""Runs a whole crawl and checks its result.

A plug-in's `tests/plugins/NAME/crawl.py` may define these names, by the module that reads them:

* cluster.py: `STEPS`, {Stage: async function of the cluster}, and `import_organisations(cluster)`.
* states.py: `STATES`, for buttons that are otherwise always refused, and `QUESTION_STATES`, for
  questions that are otherwise never asked.
* inputs.py: `OBJECTS`, `VALUES` and `NEEDED_ANSWERS`, which join the tables of those names.
* expectations.py: `SECRETS`, `SECRET_PATTERNS` and `PUBLICATIONS` say who may read what, and
  `TABLES`, `ROUTE_GRANTS` and `OWNED` who may change what.
* tests/system/test_every_form_page.py: `EXACT_ANSWERS`, which join the table of that name.
* chat.py: `SEARCH_BUTTONS`, which search for the text that was just typed.
* growth.py: `UNCOPIED_TABLES`, which do not grow with the register, and `ORGANISATION_COLUMNS`.
* ../true_buttons.py: `TICKS` and `KNOWN_GAPS`, which join the tables of those names.
* surprises.py: `UNANNOUNCED_DELETION`, the inputs that may delete a file without saying so.
* email_links.py: `OPEN_TO_LINKS`, the routes that accept an emailed link;
  `add_linked_records(world)`, and the `LINKED_TITLES` that their pages must show.

Of this package it may import `assembly`, `cluster`, `rights`, `roles` and `steps`.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Sequence
from itertools import chain
from pathlib import Path
from typing import Literal

from tests.support.crawl.chat import ChatCrawler, Observer, route_name
from tests.support.crawl.cluster import Cluster
from tests.support.crawl.expectations import READERS, Checker
from tests.support.crawl.growth import GrowthCheck
from tests.support.crawl.layout import LayoutCheck
from tests.support.crawl.presses import PressCheck
from tests.support.crawl.roles import CRAWLED_ROLES, Role
from tests.support.crawl.visits import Visit
from tests.support.crawl.web import WebCrawler
from tests.support.page_checks import PageSamples
from tests.support.plugins import ALL_FEATURES

Channel = Literal["chat", "web"]

_MAX_SHARE_UNSEEN_SECRETS = {"chat": 0, "web": 0.1}
"""The web crawl opens at most two objects per route and role."""
_MIN_SHARE_ACCEPTED_ROUTES = 0.8
_MIN_SHARE_POSTED_FORMS = 0.5
"""The other forms need a file, a confirmation or an earlier step."""


async def crawl(
    cluster: Cluster,
    channel: Channel,
    growth: GrowthCheck | None,
    samples: PageSamples | None = None,
    layout: LayoutCheck | None = None,
    *,
    chat_roles: Sequence[Role] = CRAWLED_ROLES,
    observer: Observer | None = None,
) -> AsyncIterator[Visit]:
    """Yield the visits of every role to every route."""
    if channel == "web":
        async for visit in WebCrawler(cluster, samples).crawl():
            yield visit
    else:
        crawler = ChatCrawler(cluster, growth, layout, roles=chat_roles, observer=observer)
        for visit in chain(
            crawler.crawl(), crawler.crawl_states(), crawler.crawl_searches(READERS)
        ):
            yield visit


async def assert_crawl_finds_nothing(
    folder: Path,
    channel: Channel,
    *,
    is_imported: bool,
    samples: PageSamples | None = None,
    chat_roles: Sequence[Role] = CRAWLED_ROLES,
) -> None:
    """Fail on any finding, and if the crawl reached too little for that to mean anything.

    `samples` gets the pages that the web crawl sees. With only some `chat_roles`, not every route
    is accepted and not every secret is seen, so the crawl need only reach most routes. Such a
    short crawl does not look for growing cost either.
    """
    routes = {route_name(route) for route in ALL_FEATURES.routes}
    routes |= {f"form {route.form.name}" for route in ALL_FEATURES.forms}
    accepted, changed_tables, layout = set(), set(), LayoutCheck()
    is_full = chat_roles == CRAWLED_ROLES
    async with Cluster.build(folder, is_imported=is_imported) as cluster:
        findings, checker = list(Checker(cluster).check_setup()), Checker(cluster)
        growth = GrowthCheck(cluster)
        presses = PressCheck(cluster, is_thorough=is_full and not is_imported)
        async for visit in crawl(
            cluster,
            channel,
            growth if is_full else None,
            samples,
            layout,
            chat_roles=chat_roles,
            observer=presses,
        ):
            findings += checker.check(visit)
            changed_tables.update(change.table for change in visit.changes)
            is_form = visit.route.startswith("form ")
            has_file = bool(visit.reply and visit.reply.file)
            is_submitted = has_file or any(change.table != "drafts" for change in visit.changes)
            if visit.draft and visit.route != f"form {visit.draft.form}":
                is_submitted = True  # it has led to another form
            is_accepted = visit.is_accepted if channel == "chat" else is_form
            if is_accepted and (is_submitted or not is_form):
                accepted.add(visit.route)
    examples = {(finding.visit.route, finding.detail): str(finding) for finding in findings}
    faults = [*examples.values(), *sorted(presses.findings)]
    faults += [f"{name} grows with the cluster: {sql}" for name, sql in growth.findings.items()]
    faults += [f"{name} does not fit a phone: {fault}" for name, fault in layout.findings.items()]
    if not is_full:
        assert not faults, "\n".join(faults)
        assert len(accepted) >= _MIN_SHARE_ACCEPTED_ROUTES * len(routes)
        return
    readable = {secret for secret, readers in READERS.items() if readers & {*CRAWLED_ROLES}}
    unseen, refused = readable - checker.seen_secrets, routes - accepted
    if len(unseen) > _MAX_SHARE_UNSEEN_SECRETS[channel] * len(READERS):
        faults.append(f"nobody saw {unseen}")
    if channel == "chat" and refused:
        faults.append(f"always refused, so they need an entry in states.py: {refused}")
    assert not faults, "\n".join(faults)
    assert changed_tables >= {"votes", "seats", "poll_answers", "decisions", "applications"}, (
        "actions had no effect"
    )
    if channel == "chat":
        assert len(layout.seen_texts) > len(routes)
        assert "CastVote" in layout.answer_routes
    else:
        assert len(accepted) >= _MIN_SHARE_POSTED_FORMS * len(ALL_FEATURES.forms), accepted
