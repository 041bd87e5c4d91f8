"""Telegram groups and channels in which the bot posts the cluster's events.

* `models`: a connected chat, and the events that arrive from one.
* `posts`: everything that a group can be shown.
* `services`: connecting a chat, and keeping its posts up to date.
* `events`: the answers to commands and presses in a group.
* `handlers`: the pages on which staff connect chats.

A group holds outsiders and former members, so it belongs to no audience, and no notice can reach it
by accident. It gets only what `posts` builds: that module is the allow-list.

When a record changes, `copies.schedule_posts` schedules a job. The job adds the posts that are
missing. It corrects and recalls the others by the same comparison that serves personal notices.
After it has edited a post, the outbox leaves that chat alone for ten seconds. Nobody notices an
edit, so a new date also gets a short post of its own, at the moment when members are told of it.
Milestones are posted with the members' message, in one post for all of them.

Commands and presses in a group go to `events` instead of the router, since a post is shared and
must never turn into one person's screen. A press runs the button's usual handler for the presser's
only organisation, and is answered with a pop-up. Somebody who must first choose an organisation, or
who may not use the button, gets a link to the record in the private chat.
"""
