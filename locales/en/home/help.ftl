# The website's help. The chat's is in menu.ftl.

help-summary = This is where the cluster’s organisations meet, vote and follow their joint work.
help-sign-in = No password is needed
help-sign-in-text = A one-time code or link takes its place. The sign-in page says how to get one.
help-tasks = All that waits for you is on the home page
help-tasks-text = Invitations, ballots and action items stay there until you answer. We write to you about each, and remind you before its deadline.
help-meetings = One press answers an invitation
help-meetings-text = You can change your answer until the meeting begins. Its page has the agenda, the papers and the minutes.
help-voting = An organisation has one vote
help-voting-text = Its representative casts it. An open vote can be changed until the ballot closes; a secret one cannot.
help-drafts = A mistake can be corrected
help-drafts-text = Nearly everything that you enter can be edited on its own page. Rare actions are under “…”.
help-ask = Still have a question?
help-ask-text = Ask the organisers about applications and decisions. If you are shown an error code, pass it on to them.
help-not-advice = The information here is for reference only and is not legal advice.
