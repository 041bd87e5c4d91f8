"""One search over what the cluster shares, and over the sections of the menu.

It serves the website's search box, and "Search for it" under a text that was typed in the chat.

* `sections`: the screens that a text such as "when is the meeting?" opens at once. They are found
  by their labels and by the synonyms in `locales/*/search.ftl`.
* `services`: collects the entries that the user may open.
  Only staff get people, with their contact details.
* `rules`: decides which of them match, and their order. A word is found in any form and spelling,
  and as a part of a name or a compound (`bot.lib.parsing.matching`).
* `views`: the screen of results.

A record that no longer holds, such as a repealed decision, has `Entry.void`. That alone marks it
in the results and puts it after the others of its kind.

There is no index that could go stale. Each search reads all the texts that the user may open,
through `bot/plugins/search/repository.py` and `storage/queries/search.sql`.

Applying a policy to each of thousands of records would be too slow, so those queries repeat the
policies' rules for reading. Change both together:
`tests/plugins/search/scenarios/test_agrees_with_policies.py` fails if they differ, for any `Kind`
and any role, and it names the few records that the search leaves out on purpose.
"""
