"""The keys of the questions of a meeting's form."""

from bot.features.assembly.models import MEETING_PLACE_KEY, MEETING_START_KEY

TITLE = "meeting_title"
START = MEETING_START_KEY
END = "meeting_until"
FORMAT = "meeting_format"
PLACE = MEETING_PLACE_KEY
LINK = "meeting_link"
REPLY_BY = "meeting_reply_by"
