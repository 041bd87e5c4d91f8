# The cluster's Telegram groups and channels.

## For staff

group-chats = Telegram group
group-chats-how = In a connected group the bot posts meetings, polls, ballots and their results. Posts do not show who answered what, contacts or video links, since a group may hold outsiders.
group-chats-none = No groups yet
group-chats-none-hint = Press “Connect a group” and choose it in Telegram. If you are not its administrator, pass a link on to one.
group-links = Links for a group’s administrator
group-connect = Connect a group
group-connect-channel = Connect a channel
group-link-for = Link: { $body }
group-link-how = Press the button, or pass this link on to an administrator of the group. It works once, within a week:
    { $link }

    If the link only adds the bot, or to have it post in one topic or in a channel, add it and send this command there:
    <code>{ $command }</code>
group-chat-connected = connected
group-chat-disconnected = disconnected
group-chat-broken = not working
group-chat-disconnect = Disconnect
group-chat-again = Resume
group-chat-connected-notice = Connected: “{ $title }”
group-chat-failed = The bot cannot post in “{ $title }”
group-chat-problem-removed = The bot was removed or may not write. Let it back in and press “Resume”.
group-chat-problem-topic = The topic is closed or deleted. Open it and press “Resume”, or connect another topic.
group-chat-problem-refused = Telegram refused a post. Check the bot’s rights and press “Resume”.

## Answers to commands in a group

group-greeting = This is the bot of “{ $cluster }”. It will post meetings, polls and results here as soon as an organiser’s link has connected the group.

    If no confirmation follows, the link has lost its code. An organiser then opens “Settings”, “Telegram group” and whom the group is for in the private chat with the bot, and an administrator of the group sends the command shown there to this chat.
group-reply-in-private = Replies here do not reach the organisers’ inbox: please write to the bot privately.
group-only-private = Here the bot posts the general news of “{ $cluster }”. For your own matters, write to it privately.
group-open-private = Open a private chat
group-connected = <b>Connected.</b>
group-purpose = { $body }: its meetings, polls, ballots and their results will be posted.
group-not-admin = Only an administrator of the group can connect it. Pass the link on to one.
group-try-again = Telegram did not tell the bot whether you are an administrator. Make the bot an administrator of the group, and send the command again.
group-sent-as-channel = You wrote as a channel, so the bot cannot see whether you are an administrator. Tap the picture beside the message field, choose your own account, and send the command again.
group-code-refused = This link is incomplete, used or expired. Copy all of it, or ask an organiser for a new one.

## Posts

group-new-meeting-date = New time: { $when }
group-new-poll-deadline = New deadline of the poll: { $at }
group-new-vote-deadline = New deadline of the vote: { $at }
group-numbered = { $number }. { $text }
group-withdrawn = The ballot on this question was cancelled.
group-more = And { $count } more.
group-answered = { $count ->
        [0] Nobody has answered yet
        [one] { $count } of { $total } organisations has answered
       *[other] { $count } of { $total } organisations have answered
    }.
group-vote-deadline = Voting until { $at }, in the private chat with the bot
group-voted = { $count ->
        [0] Nobody has voted yet
        [one] { $count } of { $total } organisations has voted
       *[other] { $count } of { $total } organisations have voted
    }.
group-vote = Vote
group-open = Details
group-meeting-results = Results of the meeting
group-milestone-line = • { $text }
group-milestone-due = Due on { $due }.

## Pop-ups, and the private chat after a link

group-answer-saved = The answer “{ $answer }” is recorded for { $name }.
group-answer-removed = The answer of { $name } is withdrawn.
group-button-expired = This button no longer works. Open the private chat with the bot.
group-members-only = This is only for the cluster’s participants. If you are one, confirm your email or ask the organisers for an invitation.
group-not-for-you = This record was deleted, or is not addressed to your organisation.
