"""Bodies, such as a council: their lists of members and their voting rules.

The general assembly is built in, and its list is the register. Staff edit the list of any other
body, and an election replaces it or a by-election adds to it when the result becomes final
(`elections.seat_winners`).
"""
