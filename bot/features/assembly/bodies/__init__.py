"""Bodies, such as a council: their lists of members and their voting rules.

The general assembly is built in, and its list is the register. Staff edit the list of any other
body, or an election fills it when the result becomes final (`services.fill_from_election`).
"""
