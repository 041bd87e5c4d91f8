# The Telegram groups and channels in which announcements are posted.

group-chats = Groups and channels
group-chats-none = Announcements are not posted in any group or channel yet.
group-chats-how = To add a group or channel, make the bot an administrator there yourself, and it will ask the organisers whether to post there. If somebody else adds it, it will not ask.
group-chat-offered = awaiting a decision
group-chat-linked = announcements can be posted
group-chat-declined = announcements are not posted
group-chat-link = Post there
group-chat-unlink = Do not post
group-chat-offer = The bot is now an administrator of the { $kind ->
        [channel] channel
       *[group] group
    } “{ $title }”
group-chat-offer-body = Post announcements there? Each is posted only if you tick that in its form; everybody there can read it, even if they are not in the cluster.
group-chat-added-by = Added by: { $name }.
group-chat-lost = The bot is no longer an administrator of the { $kind ->
        [channel] channel
       *[group] group
    } “{ $title }”
group-chat-lost-body = Announcements are no longer posted there. To resume, make the bot an administrator again yourself.
group-chat-left = The bot is no longer an administrator there. Make it one again yourself, and it will ask the organisers.
