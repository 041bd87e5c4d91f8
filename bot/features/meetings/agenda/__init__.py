"""The items of a meeting's agenda, and running the meeting through them.

* `parser`: reading an agenda from typed text or a pasted notice.
* `rules`: typed notes.
* `forms`, `services`: adding, editing and deleting an item.
* `overview`: the whole agenda with its times, states and files.
* `cards`, `handlers`: an item's screen, its notes, and moving on to the next item.
* `item_state`, `item_buttons`: what that screen depends on, and what it offers.

An item has one screen for all readers and all stages. While the meeting is being minuted, whatever
those who run it type on that screen is added to the item's notes.
"""
