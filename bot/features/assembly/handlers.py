"""Everything that the assembly registers."""

from __future__ import annotations

from bot.features.assembly import hall_tasks, newcomers, overview, setup_checklist
from bot.features.assembly.absentee import handlers as absentee
from bot.features.assembly.action_items import handlers as action_items
from bot.features.assembly.agenda import handlers as agenda
from bot.features.assembly.attendance import handlers as attendance
from bot.features.assembly.ballots import handlers as ballots
from bot.features.assembly.ballots import record
from bot.features.assembly.bodies import handlers as bodies
from bot.features.assembly.decisions import handlers as decisions
from bot.features.assembly.hall import handlers as hall
from bot.features.assembly.hall import paper_count
from bot.features.assembly.meetings import handlers as meetings
from bot.features.assembly.minutes import handlers as minutes
from bot.features.assembly.policies import POLICIES
from bot.features.assembly.polls import handlers as polls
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
