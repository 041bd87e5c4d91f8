# Why a typed agenda or item is refused.

agenda-too-many = The agenda has { $count } items; the limit is { $limit }. Combine some items and send the agenda again.
agenda-no-title = The item has no topic. Write it as “Topic — speaker — 15”.
agenda-long-title = The topic is too long: the limit is { $limit } characters. Shorten it and send the item again.
agenda-long-speaker = The speaker’s name or position is too long: the limit is { $limit } characters. Shorten it and send the item again.
agenda-minutes = Check the minutes: they can be from 1 to { $limit }. Correct them and send the item again.
agenda-one-item = You sent { $count } lines, but only one item is being replaced. Send it as one line.
