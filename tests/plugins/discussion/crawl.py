"""What the route crawl needs to know about comments under a ballot."""

from __future__ import annotations

from bot.framework.forms.callbacks import SubmitForm
from bot.plugins.discussion.callbacks import WriteBallotComment
from tests.support.crawl.assembly import REMOTE_BALLOT
from tests.support.crawl.cluster import Cluster, Stage
from tests.support.crawl.rights import (
    BY_STAFF,
    INSIDERS,
    MEMBERS,
    STAFF,
    Grant,
)
from tests.support.crawl.roles import (
    MISSING,
    Role,
)


async def _add_comments(cluster: Cluster) -> None:
    """MAIN has written a comment and edited it."""
    for own_comment, text in enumerate(("EarlierComment", "RemoteComment")):
        write = WriteBallotComment(REMOTE_BALLOT, own_comment)
        await cluster.act(Role.MAIN, write, text, SubmitForm)
    await cluster.deliver_receipts()


STEPS = {Stage.RECORDS_ADDED: _add_comments}
OBJECTS = {
    "ballot_comment": "SELECT id FROM ballot_comments",
}
VALUES = {"own_comment": (0, 1, MISSING)}
OPEN_TO_LINKS = {"ShowDiscussion"}

SECRETS = {
    "RemoteComment": INSIDERS,
    "EarlierComment": STAFF | {Role.MAIN},
}
TABLES = {
    "ballot_comments": [BY_STAFF, Grant(MEMBERS, "person", "author_id")],
}

KNOWN_GAPS = {"RemoveBallotComment": {"discussion-is-closed"}}
"""A comment's page does not follow its ballot."""
