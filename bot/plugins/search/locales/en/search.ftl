inbox-search = Search for it
search-help = To find something, type a few words: “when is the meeting?”, “agenda”, “who does sterilisation?”
    The bot will offer to search for them.
search-what = What are you looking for?
search-hint = Type any words: a name or a part of it, a service, the subject of a decision, or “minutes no. 1”.
search-common-word = cluster
search-heading = Search: “{ $words }”
search-none = Nothing was found
search-none-hint = Try other words, or a part of the name.
search-corrected = You may have meant “{ $words }”.
search-partial = Nothing has all of these words. Here is what comes closest.
search-group = { $kind } ({ $count })
search-group-partial = { $kind } with some of the words ({ $count })
search-passage = { $before }<b>{ $word }</b>{ $after }
search-minutes = Minutes No. { $number } of { $day }

## Kinds of results

search-kind-section = Sections
search-kind-person = People
search-typed-decision = { $source }, without a vote
search-kind-decision = Decisions
search-kind-minutes = Minutes

search-void-cancelled = cancelled
search-void-repealed = repealed
search-void-withdrawn = withdrawn
search-void-superseded = not in force
search-void-closed = closed
search-void-left = left the cluster

## Synonyms of the message whose key follows "search-words-". Endings do not matter.
## Those of a menu entry or another page stand beside its label, in its owner's file.
## A text opens a section at once if the section has all its keywords.

search-words-label-meeting_agenda = materials papers slides presentations discuss
search-words-search-kind-decision = decided

help-search = The search is at the top of every page
help-search-text = One word finds participants, meetings, decisions and minutes.
page-search-hint = Decisions, meetings, participants
search = Search
