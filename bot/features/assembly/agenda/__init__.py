"""The items of a meeting's agenda, and running the meeting through them.

* `parser`: reading an agenda from typed text or a pasted notice.
* `rules`: typed notes, shows of hands and the totals of ballot papers.
* `forms`, `services`: adding, editing and deleting an item.
* `overview`: the whole agenda with its times, states and files.
* `cards`, `handlers`: an item's screen, its notes, and moving on to the next item.
* `item_state`, `item_buttons`: what that screen depends on, and what it offers.
* `hall`, `hall_state`: holding a ballot in the hall, from the motion to the count.
* `hall_chat`, `hall_page`: its screen in a chat, which asks for one mark at a time, and its page,
  which has all the marks in each row and the rest of the item beside them. `hall_views` has what
  they share.
* `paper`: entering the totals of a ballot that was held on paper.

An item has one screen for all readers and all stages. While the meeting is being minuted, whatever
those who run it type on that screen is added to the item's notes.

A *mark* is what the secretary ticks for an organisation in a show of hands: a choice such as
"against", the letter of an option, or "absent". The secretary usually ticks the exceptions, and
then enters all the others with one press. A hand never replaces a vote that somebody pressed.
"""
