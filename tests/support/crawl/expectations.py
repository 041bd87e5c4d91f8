"""Who may read and change what, according to the user documentation.

Written from docs/organisers.en.md, docs/organisers/, docs/members.en.md and docs/commands.md.
It must not import or copy the product's permissions and policies, which it is there to check.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cache
from itertools import product

from tests.support.crawl.cluster import Cluster
from tests.support.crawl.rights import (
    BY_INFORMED,
    BY_INVITEE,
    BY_ITEM_OFFICERS,
    BY_MAIN,
    BY_MEMBERS,
    BY_OFFICERS,
    BY_SELF,
    BY_STAFF,
    BY_TELLERS,
    BY_VOTERS,
    EVERYBODY,
    GUESTS,
    INFORMED,
    INSIDERS,
    MAIN_REPRESENTATIVES,
    MEMBERS,
    MY_ORGANISATION,
    OFFICERS,
    OWN_PEOPLE,
    STAFF,
    VOTERS,
    Grant,
)
from tests.support.crawl.roles import ABSENT_LISTING, ORGANISATIONS, OWN, UNREPRESENTED, Role
from tests.support.crawl.visits import Change, Visit
from tests.support.plugins import ALL_FEATURES, collect_entries, collect_items
from tests.support.records.samples import SAMPLE_WORD
from tests.support.steps.voting import TRACKING_CODE

CHOICES = {"votes": "OpenChoice", "secret_votes": "SecretChoice"}
"""By table, how OWN voted in a ballot that is still open. A screen shows it if it depends on it."""

_COLLEAGUES_CONTACTS = "MainMailbox DeputyMailbox 000-77-01 000-77-02"
_SECRETS = {
    # Participants read every body's meetings and minutes, and guests only their own.
    "SharedMeeting SharedPlace SharedAgenda SharedEnclosure": INSIDERS | GUESTS,
    "SharedMotion SharedDissent SharedReason SharedMinute SharedTask": INSIDERS | GUESTS,
    "ForeignMeeting ForeignPlace ForeignAgenda ForeignEnclosure ForeignReason": INSIDERS,
    "ForeignMotion ForeignOption ForeignDissent ForeignMinute ForeignTask ForeignScan": INSIDERS,
    "ReplacedScan": STAFF | VOTERS,  # whoever may sign
    "BodyName DissolvingReason PollQuestion RemoteQuestion RemoteEnclosure": INSIDERS,
    # Until the minutes are issued, notes and action items are for those who run the meeting.
    "SharedNote DraftTask": STAFF | OFFICERS,
    "ForeignNote ForeignDraft": STAFF,
    "PendingQuestion PendingEnclosure": STAFF,
    "OpenChoice": OWN_PEOPLE,
    "SecretChoice": set(),
    # Announcements and messages
    "InboxText InboxReply": STAFF | {Role.MAIN},
    "SentNews SentEnclosure RecallReason": STAFF | OWN_PEOPLE,
    "ScheduledNews ScheduledEnclosure GroupTitle": STAFF,
    "EarlierNews EarlierEnclosure": STAFF,  # old values, in the history
    "CancelledNews": STAFF,
    "CancelledEnclosure DeletedNews DeletedEnclosure": set(),
    SAMPLE_WORD: INSIDERS,  # in a record of each declared type
    "MemberJotting": {Role.DEPUTY},
    "UnsharedFile": {Role.SECOND_ORGANISER},
    "StaffJotting": {Role.ORGANISER},
    # Road map: only the report on a milestone is for all members.
    "MilestoneTitle MilestoneReport MilestoneEnclosure CommonTask": INSIDERS,
    "PrivateReport PrivateEnclosure": STAFF | OWN_PEOPLE,
    # Applications
    "UnsentCompany": {Role.OUTSIDER},
    "ApplicantCompany 000-77-99 RefusalReason": STAFF | {Role.APPLICANT},
    # Organisations and their people
    "ProfileNeeds": INSIDERS,
    "EarlierNeeds": STAFF | {Role.MAIN},  # the history is for staff and the author
    "DeletedNeeds": set(),
    _COLLEAGUES_CONTACTS: STAFF | OWN_PEOPLE,
    "ContactMailbox ListedMailbox 000-77-04 000-77-09 DeputyScan": STAFF | OWN_PEOPLE,
    "DeputyPower": INSIDERS | GUESTS,  # it is printed in the minutes
    "ObserverMailbox 000-77-07 ObservingReason": STAFF | {Role.OBSERVER},
    "LeavingReason": STAFF | {Role.DEPARTED},
    **collect_entries("crawl", "SECRETS"),
}
READERS = {secret: roles for secrets, roles in _SECRETS.items() for secret in secrets.split()}
"""A word planted in the cluster, or the end of a phone number -> who may see it."""
POSTED = {
    "SharedMeeting",
    "SharedPlace",
    "SharedAgenda",
    "PollQuestion",
    "MilestoneTitle",
    SAMPLE_WORD,
}
"""What the posts in the assembly's group show. Otherwise a group is read by strangers."""
_SECRET_PATTERNS = collect_entries("crawl", "SECRET_PATTERNS")
"""A secret that is not shown as a word, such as a number -> how it is written for people."""

ONLY_FOR = {
    # Staff and the secretary issue minutes. The chair or a representative signs, never the issuer.
    "form minutes_issue": STAFF | {Role.SECRETARY},
    "form minutes_typo": STAFF | {Role.SECRETARY},
    "SignMinutes": VOTERS | {Role.CHAIR},
    "form minutes_new_scan": STAFF,
    "form minutes_no_scan": STAFF,
}
"""Route -> the only roles who may write minutes with it."""
FINALISING_ROUTES = {"SignMinutes", "form minutes_scan", "CloseEarly"}
"""A result becomes final by a signature, or when own votes decide an absentee vote."""

_PUBLICATIONS = {
    (route, secret): roles
    for routes, secrets, roles in (
        (["form announcement_edit"], "SentNews SentEnclosure", {Role.OBSERVER}),  # newly ticked
        (["SendAnnouncementNow"], "ScheduledNews ScheduledEnclosure", OWN_PEOPLE),
        (["SendNow"], "PendingQuestion PendingEnclosure", INSIDERS),
        (["form minutes_issue"], "SharedNote DraftTask", INSIDERS | GUESTS),
        (["SendToOrganisers"], "MemberJotting StaffJotting", STAFF),
        (["form organisation"], "StaffJotting", INSIDERS),
        (["form milestone_result", "form reached_milestone"], "StaffJotting", INSIDERS),
        (["NoteMessage"], "StaffJotting", STAFF | OFFICERS),
        (["form announcement"], "StaffJotting", INSIDERS),
        (["AcceptApplication"], "ApplicantCompany", INSIDERS),
        (["form application"], "UnsentCompany", STAFF),
        *collect_items("crawl", "PUBLICATIONS"),
    )
    for route, secret in product(routes, secrets.split())
}
"""(A route whose purpose is to pass a secret on, the secret) -> who may see it afterwards."""
_ADMISSIONS = {
    "AcceptApplication": {Role.APPLICANT},
    "form application_listed": {Role.APPLICANT},
    "form application_participant": {Role.APPLICANT},
    "TakeInvitation": EVERYBODY,
}
"""Route -> who may afterwards see what all members see."""

_MY_MEETINGS = "SELECT id FROM meetings WHERE :me IN (chair_id, secretary_id)"
_ATTENDED = f"""{_MY_MEETINGS} UNION SELECT meeting_id FROM ballots WHERE id IN (
    SELECT ballot_id FROM votes WHERE organisation_id IN ({MY_ORGANISATION}))"""
_NEW_BALLOT = "SELECT max(id) + 1 FROM ballots"  # its own row is checked by its meeting
OWNED = {
    "person": "SELECT :me",
    "newcomer": "SELECT id + (SELECT max(id) FROM people) FROM people",
    "identity": "SELECT id FROM identities WHERE person_id = :me",
    "organisation": MY_ORGANISATION,
    "listing": f"SELECT id FROM listings WHERE organisation_id IN ({MY_ORGANISATION})",
    "inviter": f"SELECT {UNREPRESENTED}",  # the crawl gives everybody its invitation link
    "invited_listing": f"SELECT {ABSENT_LISTING} UNION SELECT max(id) + 1 FROM listings",
    "meeting": _MY_MEETINGS,
    "ballot": f"SELECT id FROM ballots WHERE meeting_id IN ({_MY_MEETINGS}) UNION {_NEW_BALLOT}",
    "agenda_item": f"SELECT id FROM agenda_items WHERE meeting_id IN ({_MY_MEETINGS})",
    "given_item": f"""SELECT id FROM action_items_with_assignees
        WHERE meeting_id IN ({_MY_MEETINGS}) UNION SELECT max(id) + 1 FROM action_items""",
    "common_item": "SELECT id FROM action_items WHERE is_for_everybody = 1",
    "inbox_answer": """SELECT id FROM inbox_answers
        WHERE item_id IN (SELECT id FROM inbox_items WHERE person_id = :me)""",
    "attended_meeting": _ATTENDED,
    "attended_item": f"SELECT id FROM agenda_items WHERE meeting_id IN ({_ATTENDED})",
    "attended_ballot": f"SELECT id FROM ballots WHERE meeting_id IN ({_ATTENDED})",
    **collect_entries("crawl", "OWNED"),
}
"""Object type -> the query for the ids that count as a person's own."""


_TABLES = {
    # Personal data
    "people": [BY_STAFF, Grant(EVERYBODY, "person", "id")],
    "sessions": [Grant(EVERYBODY, "identity")],
    "consents identities drafts": [BY_SELF],
    "inbox_items applications": [BY_STAFF, BY_SELF],
    # Organisations
    "organisers cluster_settings": [BY_STAFF],
    "organisations": [BY_STAFF, Grant(MEMBERS, "organisation", "id")],
    "listings": [BY_STAFF, BY_MAIN],
    "invitations": [BY_STAFF, Grant(MAIN_REPRESENTATIVES, "listing")],
    "successions": [BY_STAFF, Grant(MAIN_REPRESENTATIVES)],  # of a listing that is just being made
    # Bodies and polls
    "bodies body_members polls decisions replaced_scans": [BY_STAFF],
    "poll_answers": [BY_STAFF, BY_INFORMED],
    # Meetings, ballots and minutes
    "meetings": [BY_STAFF, Grant(OFFICERS, "meeting", "id")],
    "agenda_items ballots meeting_guests minutes": [BY_STAFF, BY_OFFICERS],
    "seats": [BY_STAFF, BY_OFFICERS, BY_INFORMED],
    "action_items": [BY_STAFF, BY_MEMBERS, Grant(OFFICERS, "agenda_item")],
    "ballot_rolls votes": [BY_STAFF, BY_TELLERS, BY_VOTERS],
    "dissents": [BY_STAFF, BY_VOTERS],
    # Road map and messages
    "reports": [BY_STAFF, BY_MEMBERS],
    "group_chats inbox_answers": [BY_STAFF],
    # Records of any declared type
    "changes": [BY_STAFF, Grant(INFORMED | OFFICERS, "person", "author_id")],
    "responses": [BY_STAFF, BY_INFORMED],
    **collect_entries("crawl", "TABLES"),
}
WRITERS = {table: grants for tables, grants in _TABLES.items() for table in tables.split()}
"""Table -> who may change which of its rows.

Nobody may change a table that is not listed, except that staff may change those whose names begin
with the name of a declared record type.
"""

_PERSONAL_TABLES = "consents identities sessions drafts"
_LISTING_FORMS = ("form listing", "form replacement", "form listing_edit")
_ROUTE_GRANTS = {
    # Whoever runs a meeting asks for reports on its action items, and may stop asking.
    **{
        (f"form {name}", "responses"): [Grant(OFFICERS, "given_item", "subject_id")]
        for name in ("minutes_issue", "action_items", "meeting_action_item", "action_item_cancel")
    },
    # Without one organisation's report, an item for everybody is open again.
    ("RemoveRecord", "action_items"): [Grant(MEMBERS, "common_item", "id")],
    ("RecordGuestRsvp", "meeting_guests"): [Grant(GUESTS, "person")],
    ("CheckInAsGuest", "meeting_guests"): [Grant(GUESTS, "person")],
    ("AnswerPoll", "jobs"): [Grant(INFORMED)],  # even the same answer refreshes the notices
    # The first pressed vote fixes a ballot's words. Whose a secret vote is shows in `votes`.
    ("ReplaceVote", "ballots"): [Grant(VOTERS)],
    ("CastVote", "ballots"): [Grant(VOTERS)],
    ("CastVote", "secret_votes"): [Grant(VOTERS)],
    # A signature makes the meeting's results final.
    ("SignMinutes", "minutes"): [Grant(VOTERS, "attended_meeting", "meeting_id")],
    ("SignMinutes", "ballots"): [Grant(VOTERS, "attended_meeting", "meeting_id")],
    ("SignMinutes", "decisions"): [
        BY_TELLERS,
        BY_ITEM_OFFICERS,
        Grant(VOTERS, "attended_ballot", "ballot_id"),
        Grant(VOTERS, "attended_item", "agenda_item_id"),
    ],
    ("form minutes_scan", "decisions"): [BY_TELLERS, BY_ITEM_OFFICERS],
    ("GiveConsent", "sessions"): [Grant({Role.STRANGER, Role.LISTED})],
    ("form own_email", "sign_in_codes"): [Grant(EVERYBODY)],
    # Nobody changes another person's address: a new address is a new person.
    **{
        (route, table): [Grant(STAFF | MAIN_REPRESENTATIVES, "newcomer", column)]
        for route in (*_LISTING_FORMS, "form new_organiser", "form organisation")
        for table, column in (("people", "id"), ("identities", "person_id"))
    },
    # The exception: staff give a successor an address that she has proved.
    **{("PassAddress", table): [BY_STAFF] for table in ("identities", "sessions")},
    ("form listing_edit", "listings"): [BY_SELF],
    ("RemoveRecord", "listings"): [BY_SELF],
    **{("ErasePerson", table): [BY_STAFF] for table in _PERSONAL_TABLES.split()},
    ("TakeInvitation", "invitations"): [Grant(EVERYBODY, "invited_listing", "listing_id")],
    ("TakeInvitation", "listings"): [BY_INVITEE],
    ("TakeInvitation", "changes"): [Grant(EVERYBODY, "person", "author_id")],
    ("EraseMyData", "sessions"): [Grant(EVERYBODY)],  # a new one, in which to read the receipt
    ("EraseMyData", "listings"): [BY_SELF],
    ("EraseMyData", "meeting_guests"): [BY_SELF],
    ("EraseMyData", "inbox_answers"): [Grant(EVERYBODY, "inbox_answer", "id")],
    ("EraseMyData", "changes"): [Grant(EVERYBODY, "inbox_answer", "subject_id")],
    **collect_entries("crawl", "ROUTE_GRANTS"),
}
"""(Route, table) -> further rights that hold on this route only."""

_SIDE_EFFECTS = {
    "outbox",
    "outbox_attempts",
    "outbox_parts",
    "jobs",
    "journal",
    "activity",
    "account_messages",
    "files",
    "channel_files",
    "rate_limit_events",
    "former_details",
    "erased_contacts",
    "erasure_findings",
}
"""Tables that record the consequences of another change, which is checked in their place."""


@dataclass(frozen=True)
class Finding:
    """A breach of the expectations."""

    kind: str
    """One of "error", "access", "disclosure" and "change"."""
    detail: str
    visit: Visit

    def __str__(self) -> str:
        steps = (f"{v.role.name} sent {v.request}" for v in (*self.visit.history, self.visit))
        return f"{self.kind}: {', '.join(steps)}: {self.detail}"


class Checker:
    """Compares visits with `READERS` and `WRITERS`."""

    def __init__(self, cluster: Cluster) -> None:
        execute = cluster.copy.execute
        self.seen_secrets: set[str] = set()
        self._roles = {person_id: role for role, person_id in cluster.person_ids.items()}
        self._deliveries = [
            Change("outbox", dict(row), is_added=True)
            for row in execute(
                "SELECT * FROM outbox WHERE id IN (SELECT outbox_id FROM outbox_attempts)"
            )
        ]
        self._without_address = {
            id_
            for (id_,) in execute("SELECT id FROM people EXCEPT SELECT person_id FROM identities")
        }
        self._group_ids = {id_ for (id_,) in execute("SELECT id FROM group_chats")}
        self._emails = {
            address: " ".join(email.text for email in emails)
            for address, emails in cluster.app.mailer.emails.items()
        }
        self._file_names = dict(execute("SELECT reference, name FROM files"))
        [(next_person_id,)] = execute("SELECT max(id) + 1 FROM people")
        self._owned = {
            (role, name): {id_ for (id_,) in execute(query, {"me": person_id})}
            for role, person_id in {**cluster.person_ids, Role.STRANGER: next_person_id}.items()
            for name, query in OWNED.items()
        }
        self._find_secrets = cache(self._find_secrets)

    def check(self, visit: Visit) -> Iterator[Finding]:
        """Yield the errors, disclosures and unauthorised changes of a visit."""
        if visit.error:
            yield Finding("error", visit.error, visit)
        if any(change.row.get("kind") == "error notice" for change in visit.changes):
            yield Finding("error", "the organisers were told of an exception", visit)
        # A person can open a file that they have attached to something.
        attached = " ".join(c.row.get("reference", "") for c in visit.changes if c.is_added)
        shown = visit.text + attached
        has_signed_in = visit.route == "GiveConsent" and visit.reply is None and visit.changes
        viewer = _as_recipient(visit.role) if has_signed_in else visit.role  # only on the website
        for reader, text in [(viewer, shown), *self._notifications(visit)]:
            if "None" in text and (match := re.search(r".{0,40}\bNone\b", text)):
                yield Finding("error", f"shows {match[0]!r}", visit)
            for secret in self._find_secrets(text) - self._find_secrets(visit.known):
                self.seen_secrets.add(secret)
                if reader not in READERS[secret] and not _is_handed_over(secret, reader, visit):
                    yield Finding("disclosure", f"{reader.name} sees {secret}", visit)
        yield from self._check_choices(visit)
        yield from _check_decisions(visit)
        for table in {c.table for c in visit.changes if not self._is_authorised(c, visit)}:
            yield Finding("change", table, visit)

    def check_setup(self) -> Iterator[Finding]:
        """Yield the findings in the notifications that were sent while the cluster was built."""
        # The recall of an email repeats its subject. The loop below checks who got that.
        setup = Visit(Role.ORGANISER, "setup", "setup", changes=self._deliveries)
        yield from self.check(replace(setup, known="CancelledNews"))
        for role in Role:
            text = self._emails.get(role.email, "")
            reader = _as_recipient(role)
            recalled = "CancelledNews CancelledEnclosure" if reader in OWN_PEOPLE else ""
            yield from self.check(Visit(reader, "setup", "email", text=text, known=recalled))

    def _check_choices(self, visit: Visit) -> Iterator[Finding]:
        if any(c.table == "ballots" and c.row["verdict"] for c in visit.changes):
            return  # the ballot has just been counted
        for table, flipped in visit.flipped_texts.items():
            secret = CHOICES[table]
            if _drop_random_codes(flipped) != _drop_random_codes(visit.text):
                self.seen_secrets.add(secret)
                if visit.role not in READERS[secret] and not _is_counting_hands(table, visit):
                    lines = set(visit.text.splitlines()) ^ set(flipped.splitlines())
                    yield Finding("disclosure", f"{visit.role.name} sees {secret}: {lines}", visit)
        voters = {c.row["organisation_id"] for c in visit.changes if c.table == "votes"}
        for reader, _ in self._notifications(visit) if voters else ():
            is_colleague = reader in INFORMED and ORGANISATIONS[reader] in voters
            if reader is not visit.role and not is_colleague:
                yield Finding("disclosure", f"{reader.name} is told of a vote", visit)

    def _notifications(self, visit: Visit) -> Iterator[tuple[Role, str]]:
        rows = (c.row for c in visit.changes if c.table == "outbox" and c.is_added)
        for row in rows:
            if row["person_id"] in self._group_ids:
                yield Role.STRANGER, re.sub("|".join(POSTED), "", row["body"] or "")
            elif row["person_id"] not in self._without_address:
                role = self._roles.get(row["person_id"]) or _find_new_role(row["person_id"], visit)
                yield _as_recipient(role), row["body"] or ""

    def _find_secrets(self, text: str) -> set[str]:
        names = [name for reference, name in self._file_names.items() if reference in text]
        for secret, pattern in _SECRET_PATTERNS.items():
            text = pattern.sub(secret, text)
        folded = f"{text} {names}".replace("\N{WORD JOINER}", "").lower()
        return {secret for secret in READERS if secret.lower() in folded}

    def _is_authorised(self, change: Change, visit: Visit) -> bool:
        if visit.is_repeat:
            return change.table in {"drafts", "outbox"} and self._is_granted(
                BY_SELF, change, visit.role
            )
        if _is_address_passed(change, visit):
            return True
        is_of_record = change.table.startswith(tuple(ALL_FEATURES.record_types))
        grants = [
            *WRITERS.get(change.table, [BY_STAFF] if is_of_record else []),
            *_ROUTE_GRANTS.get((visit.confirmed_route or visit.route, change.table), ()),
        ]
        if change.table in _SIDE_EFFECTS:
            has_cause = any(other.table not in _SIDE_EFFECTS for other in visit.changes)
            grants += [Grant(EVERYBODY)] if has_cause else [BY_STAFF, BY_SELF]
        return any(self._is_granted(grant, change, visit.role) for grant in grants)

    def _is_granted(self, grant: Grant, change: Change, role: Role) -> bool:
        object_id = change.row.get(grant.column or f"{grant.own}_id")
        return role in grant.roles and (not grant.own or object_id in self._owned[role, grant.own])


def _drop_random_codes(text: str) -> str:
    """Remove a vote's tracking code and a sign-in link's token, which each attempt draws anew."""
    return TRACKING_CODE.sub("", re.sub(r"/login/link/[\w-]+", "", text))


def _is_counting_hands(table: str, visit: Visit) -> bool:
    """Return whether somebody who runs a meeting is looking at an open vote in its hall."""
    motions = {"SharedMotion": STAFF | OFFICERS, "ForeignMotion": STAFF}
    is_runner = any(word in visit.text and visit.role in roles for word, roles in motions.items())
    return table == "votes" and is_runner and "RemoteQuestion" not in visit.text


def _check_decisions(visit: Visit) -> Iterator[Finding]:
    """Yield what nobody may do, whichever rows they may change."""
    route = visit.confirmed_route or visit.route
    final: dict[bool, list[dict[str, object]]] = {True: [], False: []}
    for change in visit.changes:
        row = change.row
        if change.table == "minutes" and visit.role not in ONLY_FOR.get(route, EVERYBODY):
            yield Finding("access", "has issued or signed minutes", visit)
        is_own_vote = change.table == "votes" and row["source"] == "own"
        if is_own_vote and row["organisation_id"] != ORGANISATIONS.get(visit.role):
            yield Finding("change", "another organisation's own vote", visit)
        if change.table == "ballots" and row["final_at"]:
            final[change.is_added].append({**row, "correction": None})
    if any(row not in final[True] for row in final[False]):
        yield Finding("change", "a final ballot", visit)
    if len(final[True]) > len(final[False]) and route not in FINALISING_ROUTES:
        yield Finding("change", "a result became final", visit)


def _find_new_role(person_id: int, visit: Visit) -> Role:
    """Return who may see as much as a person whom this visit, or an earlier one, has added."""
    is_colleague = any(
        (change.row["person_id"], change.row["organisation_id"]) == (person_id, OWN)
        for step in (*visit.history, visit)
        for change in step.changes
        if change.table == "listings"
    )
    return Role.LISTED if is_colleague else Role.STRANGER


def _as_recipient(role: Role) -> Role:
    """Whoever is listed is sent all that concerns them, though they can open nothing yet."""
    return Role.DEPUTY if role is Role.LISTED else role


def _is_address_passed(change: Change, visit: Visit) -> bool:
    """Return whether staff take an email address off its holder, having said that it has passed.

    The row that replaces it must still be a newcomer's.
    """
    is_removed = change.table == "identities" and not change.is_added
    if not (is_removed and change.row["channel"] == "email" and visit.role in STAFF):
        return False
    is_said = any("value='passed'" in str(each.request) for each in (*visit.history, visit))
    return is_said and (visit.confirmed_route or visit.route) in _LISTING_FORMS


def _is_handed_over(secret: str, reader: Role, visit: Visit) -> bool:
    """Return whether somebody has just published the secret, or admitted its reader."""
    steps = [(v.role, v.confirmed_route or v.route) for v in (*visit.history, visit) if v.changes]
    return any(
        (role in READERS[secret] and reader in _PUBLICATIONS.get((route, secret), ()))
        or (reader in _ADMISSIONS.get(route, ()) and READERS[secret] >= INSIDERS)
        for role, route in steps
    )
