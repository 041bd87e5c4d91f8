"""Everything that the assembly registers."""

from __future__ import annotations

from bot.features.absentee import handlers as absentee
from bot.features.assembly.policies import POLICIES
from bot.features.ballots import handlers as ballots
from bot.features.ballots import record
from bot.features.bodies import handlers as bodies
from bot.features.dashboard import newcomers, overview, setup_checklist
from bot.features.decisions import handlers as decisions
from bot.features.meetings import hall_tasks
from bot.features.meetings import handlers as meetings
from bot.features.meetings.action_items import handlers as action_items
from bot.features.meetings.agenda import handlers as agenda
from bot.features.meetings.attendance import handlers as attendance
from bot.features.meetings.hall import handlers as hall
from bot.features.meetings.hall import paper_count
from bot.features.minutes import handlers as minutes
from bot.features.polls import handlers as polls
from bot.framework.feature import Feature, merge_features

FEATURE = merge_features(
    [
        Feature(policies=POLICIES),
        setup_checklist.FEATURE,
        newcomers.FEATURE,
        overview.FEATURE,
        hall_tasks.FEATURE,
        bodies.FEATURE,
        polls.FEATURE,
        meetings.FEATURE,
        attendance.FEATURE,
        agenda.FEATURE,
        hall.FEATURE,
        paper_count.FEATURE,
        absentee.FEATURE,
        record.FEATURE,
        ballots.FEATURE,
        minutes.FEATURE,
        decisions.FEATURE,
        action_items.FEATURE,
    ]
)
