"""One search over what the cluster shares, and over the sections of the menu.

It serves the website's search box, and "Search for it" under a text that was typed in the chat.
It needs no other plug-in, and can use any: it finds the records of each `RecordType` that has
`searching`, every menu entry, and each page that is declared with `found_as`.

* `sections`: the screens that a text such as "when is the meeting?" opens at once. They are found
  by their labels and by their synonyms, the messages `search-words-<label>`.
* `services`: collects the entries that the user may open.
  Only staff get people, with their contact details.
* `rules`: decides which of them match, and their order. A word is found in any form and spelling,
  and as a part of a name or a compound (`matching`).
* `groups`, `views`: the screen of results.

A record that no longer holds, such as a repealed decision, has `Entry.void`. That alone marks it
in the results and puts it after the others of its kind.

There is no index that could go stale. Each search reads all the texts that the user may open.
Decisions, minutes and people are not record types, so `repository` reads them.

Applying a policy to each of thousands of records would be too slow, so the queries repeat the
policies' rules for reading. Change both together:
`tests/plugins/search/scenarios/test_agrees_with_policies.py` fails if they differ, for any kind
and any role, and it names the few records that the search leaves out on purpose.
"""
