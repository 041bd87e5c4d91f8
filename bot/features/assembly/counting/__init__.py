"""The rules by which votes become a result. They are pure: no database, clock or text.

* `rules`: the count itself, next rounds, own votes, and what is final without a signature.
* `majorities`: how many organisations make a quorum or a majority.
* `schulze`: the order of the options in a ranking.
* `choices`: the short strings in which a vote's choice is stored.
* `tracking_codes`: the codes by which voters find their votes.
* `worded_totals`: totals that are typed with words, such as "for 12, against 2".
* `ballot_file`: the published file from which anybody can recount a ballot.
"""
