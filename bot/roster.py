"""Everything that people can do with the bot: one visible tuple of features."""

from __future__ import annotations

from bot.announcements.acknowledgements.handlers import FEATURE as ACKNOWLEDGEMENTS
from bot.announcements.audiences.handlers import FEATURE as AUDIENCES
from bot.announcements.card.handlers import FEATURE as ANNOUNCEMENTS
from bot.announcements.chats.handlers import FEATURE as CHATS
from bot.announcements.corrections.handlers import FEATURE as CORRECTIONS
from bot.announcements.importance.handlers import FEATURE as IMPORTANCE
from bot.announcements.pauses.handlers import FEATURE as PAUSES
from bot.announcements.preferences.handlers import FEATURE as PREFERENCES
from bot.announcements.reports.handlers import FEATURE as REPORTS
from bot.announcements.sending.handlers import FEATURE as SENDING
from bot.announcements.withdrawals.handlers import FEATURE as WITHDRAWALS
from bot.announcements.writing.handlers import FEATURE as WRITING
from bot.ballots.additions.handlers import FEATURE as ADDITIONS
from bot.ballots.calling.handlers import FEATURE as CALLING_BALLOTS
from bot.ballots.card.handlers import FEATURE as BALLOTS
from bot.ballots.closing.handlers import FEATURE as CLOSING_BALLOTS
from bot.ballots.dissents.handlers import FEATURE as DISSENTS
from bot.ballots.extending.handlers import FEATURE as EXTENDING_BALLOTS
from bot.ballots.guide.handlers import FEATURE as GUIDE
from bot.ballots.hands.handlers import FEATURE as HANDS
from bot.ballots.motions.handlers import FEATURE as MOTIONS
from bot.ballots.reminders.due_work import FEATURE as BALLOT_REMINDERS
from bot.ballots.results.handlers import FEATURE as DECISIONS
from bot.ballots.typed_votes.handlers import FEATURE as TYPED_VOTES
from bot.ballots.voting.handlers import FEATURE as VOTING
from bot.ballots.wording.handlers import FEATURE as WORDING
from bot.home.desk.handlers import FEATURE as DESK
from bot.home.menu.handlers import FEATURE as MENU
from bot.home.questions.handlers import FEATURE as QUESTIONS
from bot.home.restoration.handlers import FEATURE as RESTORATION
from bot.home.unasked.handlers import FEATURE as UNASKED
from bot.home.writing_back.handlers import FEATURE as WRITING_BACK
from bot.meetings.agenda.handlers import FEATURE as AGENDA
from bot.meetings.approval.handlers import FEATURE as APPROVAL
from bot.meetings.attendance.handlers import FEATURE as ATTENDANCE
from bot.meetings.card.handlers import FEATURE as MEETINGS
from bot.meetings.convening.handlers import FEATURE as CONVENING
from bot.meetings.course.handlers import FEATURE as COURSE
from bot.meetings.duties.handlers import FEATURE as DUTIES
from bot.meetings.expected.handlers import FEATURE as EXPECTED
from bot.meetings.files.handlers import FEATURE as MEETING_FILES
from bot.meetings.hall_codes.handlers import FEATURE as HALL_CODES
from bot.meetings.leading.handlers import FEATURE as LEADING
from bot.meetings.letters.handlers import FEATURE as LETTERS
from bot.meetings.materials.handlers import FEATURE as MATERIALS
from bot.meetings.minutes.handlers import FEATURE as MINUTES
from bot.meetings.offices.handlers import FEATURE as OFFICES
from bot.meetings.presence.handlers import FEATURE as PRESENCE
from bot.meetings.reminders.handlers import FEATURE as MEETING_REMINDERS
from bot.meetings.repeating.handlers import FEATURE as REPEATING
from bot.meetings.replies.handlers import FEATURE as REPLIES
from bot.people.acquaintances.handlers import FEATURE as ACQUAINTANCES
from bot.people.amendments.handlers import FEATURE as AMENDMENTS
from bot.people.applications.applying.handlers import FEATURE as APPLICATIONS
from bot.people.applications.deciding.handlers import FEATURE as ADMISSIONS
from bot.people.applications.waiting.handlers import FEATURE as MY_APPLICATION
from bot.people.arrivals.handlers import FEATURE as ARRIVALS
from bot.people.details.handlers import FEATURE as DETAILS
from bot.people.doors.handlers import FEATURE as DOORS
from bot.people.entrance.handlers import FEATURE as ENTRANCE
from bot.people.exclusions.handlers import FEATURE as EXCLUSIONS
from bot.people.exporting.handlers import FEATURE as EXPORTING
from bot.people.handovers.handlers import FEATURE as HANDOVERS
from bot.people.importing.handlers import FEATURE as IMPORTING
from bot.people.invitations.handlers import FEATURE as INVITATIONS
from bot.people.mandates.handlers import FEATURE as MANDATES
from bot.people.membership.handlers import FEATURE as MEMBERSHIP
from bot.people.organisations.handlers import FEATURE as ORGANISATIONS
from bot.people.organisers.handlers import FEATURE as ORGANISERS
from bot.people.participants.handlers import FEATURE as PARTICIPANTS
from bot.people.powers.handlers import FEATURE as POWERS
from bot.people.privacy.handlers import FEATURE as PRIVACY
from bot.people.proposals.handlers import FEATURE as PROPOSALS
from bot.people.roles.handlers import FEATURE as ROLES
from bot.people.silent.handlers import FEATURE as SILENT
from bot.roadmap.briefing.handlers import FEATURE as BRIEFING
from bot.roadmap.lists.handlers import FEATURE as ROADMAP
from bot.roadmap.milestones.handlers import FEATURE as MILESTONES
from bot.roadmap.oversight.handlers import FEATURE as MILESTONE_OVERSIGHT
from bot.roadmap.planning.handlers import FEATURE as PLANNING
from bot.roadmap.reminders.handlers import FEATURE as MILESTONE_REMINDERS

FEATURES = (
    ENTRANCE,
    MENU,
    DESK,
    RESTORATION,
    ORGANISATIONS,
    PARTICIPANTS,
    INVITATIONS,
    ARRIVALS,
    AMENDMENTS,
    DETAILS,
    ACQUAINTANCES,
    DOORS,
    IMPORTING,
    EXPORTING,
    MANDATES,
    POWERS,
    HANDOVERS,
    PROPOSALS,
    EXCLUSIONS,
    SILENT,
    MEMBERSHIP,
    MEETINGS,
    REPLIES,
    CONVENING,
    REPEATING,
    AGENDA,
    MATERIALS,
    LEADING,
    MEETING_REMINDERS,
    ATTENDANCE,
    EXPECTED,
    HALL_CODES,
    MINUTES,
    PRESENCE,
    COURSE,
    APPROVAL,
    MEETING_FILES,
    DUTIES,
    OFFICES,
    LETTERS,
    APPLICATIONS,
    MY_APPLICATION,
    ADMISSIONS,
    ANNOUNCEMENTS,
    WRITING,
    AUDIENCES,
    IMPORTANCE,
    SENDING,
    PAUSES,
    REPORTS,
    ACKNOWLEDGEMENTS,
    CHATS,
    CORRECTIONS,
    WITHDRAWALS,
    PREFERENCES,
    ORGANISERS,
    ROLES,
    BALLOTS,
    VOTING,
    TYPED_VOTES,
    CALLING_BALLOTS,
    ADDITIONS,
    HANDS,
    MOTIONS,
    EXTENDING_BALLOTS,
    DISSENTS,
    CLOSING_BALLOTS,
    BALLOT_REMINDERS,
    DECISIONS,
    WORDING,
    GUIDE,
    PRIVACY,
    ROADMAP,
    BRIEFING,
    PLANNING,
    MILESTONES,
    MILESTONE_OVERSIGHT,
    MILESTONE_REMINDERS,
    QUESTIONS,
    WRITING_BACK,
    UNASKED,  # the last: it passes on what no other feature has claimed
)
