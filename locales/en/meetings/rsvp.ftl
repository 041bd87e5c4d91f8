# RSVPs.

meeting-answer-in_person = In person
meeting-answer-online = Online
meeting-answer-deputy = Sending a colleague
meeting-answer-declined = Cannot attend
meeting-rsvp-saved = <b>RSVP recorded: { $name } — “{ $answer }”.</b>
    { $title }, { $at }

meeting-colleague-add = To let your colleague vote, add them.
meeting-colleague-ask = If your colleague is not listed for the organisation yet, ask its main representative or the organisers to add them: only its representatives can vote.
meeting-replies-closed = The meeting has started, so RSVPs are closed.
meeting-answer-impossible = That option is not available for this meeting. Choose another one.

meeting-nobody-yet = No one has said yet that they are coming.
meeting-observer = { $name } (observer)
meeting-counts = In person: { $in_person }, online: { $online }, sending a colleague: { $deputy }, cannot attend: { $declined }, no RSVP: { $non_responders }.

meeting-entered-in_person = In person
meeting-entered-online = Online
meeting-entered-deputy = Sending a colleague
meeting-entered-declined = Cannot attend
meeting-reply-entered = An organiser entered your organisation’s RSVP: { $name } — { $answer }
meeting-reply-correct = Meeting: { $title }. If this is wrong, change the RSVP.
meeting-reply-unreachable = cannot be reached, please call
meeting-reply-record = Record
meeting-reply-change = Change
meeting-contact = Contact
meeting-is-it-a-reply = <b>Is this your RSVP?</b> { $title }, { $at }. Choose an option below.
meeting-not-by-text = <b>Your RSVP has not been recorded yet.</b> { $title }, { $at }. Choose an option here.

task-meeting = RSVP: { $title }
task-meeting-open = RSVP
table-replies = RSVPs
table-reply-meeting = Meeting
table-reply-name = Organisation
table-reply-votes = Participation
table-reply-answer = Reply
table-reply-how = Source
table-reply-none = no answer
