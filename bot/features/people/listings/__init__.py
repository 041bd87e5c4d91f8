"""Listings: which people act for an organisation, and in which role.

`handlers` shows and edits a person's card through `forms` and `views`, and `services` makes the
changes. Listing somebody sends them nothing: staff do that from `welcome`, or pass on a link from
`invitations`. `closed_addresses` gives staff a task when an address stops working. `losses` tells
whoever loses their place, their role or their vote.

A main representative can list any email address, and must not learn from it whether the cluster
knows that address or whose it is. So a listing can hold a name of its own, the one that the member
typed, and shows it in place of the person's (see `services.has_typed_name`).

When staff enter a second name for a known address, they are asked whether it is the same person, a
shared mailbox or a successor. A shared mailbox becomes a contact without a name, with which nobody
can sign in. `passing` moves an address to a successor, and `replacing` puts her in a listed place.
"""
