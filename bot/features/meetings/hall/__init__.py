"""Holding a ballot in the hall, from the motion to the count.

* `handlers`: the motion, amendments, the show of hands, the count and the next round.
* `hands_in_chat`: the secretary's screens in a chat, where numbers select and an option enters.
* `selection`: the numbers that she has selected there.
* `hands_page`: her page, with all the marks in each row and the agenda item beside them.
* `views` has what the two share, and `state` who is there and what can still be entered.
* `secret_warning`: who cannot vote secretly by phone, and what to do about it.
* `paper_count`: entering only the totals, of a paper ballot or of a show of hands.
* `typed_resolutions`: the vote on a resolution that was typed in the notes.
* `draft_item`: an item, with its notes and votes, as a section of the draft minutes.
* `who_was_there`: correcting who was in the hall for one decision, typed or voted.
* `tasks`: a representative's tasks to check in and to vote.

A *mark* is what the secretary ticks for an organisation in a show of hands: a choice such as
"against", the letter of an option, or "absent". The secretary usually ticks the exceptions, and
then enters all the others with one press. A hand never replaces a vote that somebody pressed.
"""
