# Words of the whole bot: answers to what is not understood, pages, days of the week, time zones.

press-out-of-date = This button is out of date. Here is what you can do now.
not-understood = There was no question to answer just now. Press a button in the menu below or open the help: /help.
not-understood-file = Photos, files and voice messages are accepted only when they are asked for. To contact the organisers, write a text message.
command-unknown = There is no such command, or it is not available to you. The menu below shows everything you can do; help: /help.
text-too-long = The text is too long. The character limit is { $limit }. Shorten it and send it again.
flood-warning = Too many actions in a row. Please wait a minute: there will be no answer until then.
apology = Something went wrong on our side. Nothing was changed or lost. Try again; if that does not help, give the organisers this code: { $code }.
fault-notice = <b>Error in the bot, code { $code }. Pass it on to whoever maintains the bot.</b>
    Type of error: <code>{ $kind }</code>. Details are in the log under this code. The bot could not answer one person and apologised to them; no data were changed. Errors of this type will not be reported again today.

group-only-private = Write to the bot privately: it does not take applications or decisions in a group.
group-open-private = Open a private chat

lines = { $lines }
as-is = { $text }
list-line = { NUMBER($number, useGrouping: 0) }. { $what }
phone-with-extension = { $number }, ext. { $extension }
page-earlier = Previous
page-later = Next

zone-asia-novosibirsk = NSK
zone-europe-moscow = MSK

day-and-weekday = { $day }, { $weekday }
weekday-1 = Monday
weekday-2 = Tuesday
weekday-3 = Wednesday
weekday-4 = Thursday
weekday-5 = Friday
weekday-6 = Saturday
weekday-7 = Sunday

# Messages of which nobody knows whether they arrived the first time.
delivery-repeat = <i>Repeat: you may have received this message already.</i>

# A paper could not be drawn, but its words are there.
delivery-without-file = <i>The file could not be made, so here is the same information as text. Ask for the file again in a few minutes.</i>
