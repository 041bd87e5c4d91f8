"""What was edited under somebody's name before an upgrade is marked as such afterwards."""

from __future__ import annotations

from pathlib import Path

from bot.app.admin.startup import open_configured_database
from tests.scenarios.app.test_adoption import execute
from tests.support.releases.saved import RELEASES_DIR, install_release, needs_saved_plugins

pytestmark = needs_saved_plugins

LATER = 4_000_000_000_000_000
EDITS = f"""
INSERT INTO changes (subject_type, subject_id, action, field, author_id, at)
SELECT subject_type, subject_id, 'edited', 'any', CASE subject_id
    WHEN 1 THEN (SELECT min(person_id) FROM organisers WHERE ended_at IS NULL) ELSE author_id
END, {LATER}
FROM changes WHERE action = 'created'
    AND ((subject_type = 'comment' AND subject_id IN (1, 2))
        OR (subject_type = 'link' AND subject_id = 1))
"""
"""An organiser edits comment 1 and link 1, and its own author edits comment 2."""


async def test_earlier_edits_by_staff_are_marked(tmp_path: Path) -> None:
    settings, _facts = install_release(RELEASES_DIR / "1.5.0", tmp_path / "saved")
    execute(settings, EDITS)

    database = await open_configured_database(settings)
    await database.close()

    assert execute(settings, "SELECT id FROM review_comments WHERE is_entered = 1") == [(1,)]
    assert execute(settings, "SELECT id, state FROM links WHERE is_changed = 1") == [
        (1, "confirmed")
    ]
