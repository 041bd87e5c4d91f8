"""The list of all action items, and giving them under an agenda item, singly or as pasted lines.

`parser` splits the pasted lines, and `services` finds the organisation or person that each names.
The items themselves, with their cards, reports and messages, belong to `bot.features.roadmap`.

Until the minutes are issued, only those who run the meeting see its action items. The assignees
hear of them in the message that brings the minutes.
"""
