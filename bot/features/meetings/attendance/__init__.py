"""Who will come to a meeting and who came: RSVPs, check-in and the hall's projector.

Both the RSVP and the attendance belong to an organisation, and are kept in its `Seat`. People check
themselves in by a button, to which the projector's QR code leads; those who run the meeting enter
everybody else, and can correct the list even after the meeting.

* `rules`: which answers and check-ins a meeting takes, and who is assumed to have come.
* `seats`: reading the seats, and counting the quorum.
* `labels`, `views`, `forms`: the list "Who has come?", its rows and its forms.
* `check_in`, `numbers`: that list in a chat, where a lasting number marks somebody.
* `guests`: the RSVPs of guests, who have no seat and answer for themselves.
* `quorum`: the quorum as a sentence and as a figure.
* `cards`: the parts that the meeting's card and other screens include.
* `services`, `handlers`: saving, and the routes.
* `replies`: RSVPs that come from the inbox or from a calendar.
* `projector`, `sign_in_sheet`, `export`: the hall's screen, the Word sheet and the spreadsheet.
"""
