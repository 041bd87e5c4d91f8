"""What mail programs and mail servers write, as sources of regular expressions.

Each is a fragment that `bot.channels.email` may combine with others.
"""

# Subjects

REPLY_PREFIX = r"(?:re|ответ|fwd?)"
"""The word before the colon in the subject of a reply or a forwarded email; ответ is "reply"."""

AUTO_REPLY_SUBJECT = r"(?:автоответ|автоматический ответ|auto(?:matic)?[- ]?reply|out of office)\b"
"""The start of an absence notice's subject. The Russian is "auto-reply" and "automatic reply"."""

# The lines above a quotation. Spaces are escaped, because these are used with `re.VERBOSE`.

ORIGINAL_MESSAGE = r"(?:Original\ Message|Исходное\ сообщение)"
"""The words in the rule above a quoted email."""

FROM_HEADER = r"(?:From|От)"
"""The name of the first header of a quoted email."""

OTHER_HEADER = r"(?:Sent|Date|To|Cc|Subject|Отправлено|Дата|Кому|Копия|Тема)"
"""The names of the headers that follow it, in the same order in both languages."""

# Bounces and SMTP replies, in lower case. Numbers such as 5.1.1 are the status codes of RFC 3463.

NO_SUCH_MAILBOX = (
    r"(?<![\d.])5\.1\.(?:1|2|3|6|10)\b(?!\.\d)"
    r"|\b(?:no such|unknown|invalid|not a (?:valid|known)) (?:local )?(?:user|mailbox|recipient)"
    r"|\b(?:user|mail ?box|recipient|rcpt|account|address)(?: is| was)? "
    r"(?:unknown|not found|not known|not listed|does not exist|doesn't exist)"
    r"|no mail ?box (?:here|found|available)|no account by that name"
    r"|user doesn't have a|(?:пользователь|ящик|адрес) не (?:найден|существует)"
)
"""The mailbox does not exist. The Russian is "user (mailbox, address) not found (nonexistent)"."""

NO_SUCH_DOMAIN = (
    r"\bunroute?able (?:mail )?(?:address|domain)|\bnxdomain\b|\bnull ?mx\b"
    r"|\b(?:no such|unknown|invalid|non ?existent) (?:recipient |destination )?(?:host|domain)\b"
    r"|\b(?:host|domain)(?: name)?(?: \S+\.\S+)?(?: is| was)? "
    r"(?:unknown|not found|does not exist|doesn't exist)|домен не (?:найден|существует)"
)
"""The recipient's domain does not exist. The Russian is "domain not found (nonexistent)"."""

TEMPORARY_FAILURE = r"(?<![\d.])4\.\d\.\d\b(?!\.\d)|try again|temporar"
"""The failure may pass by itself."""

OTHER_REJECTION = (
    r"\bspam (?:message|detected)|as spam|b(?:lack|lock)list|quota|(?:box|is) full"
    r"|sender (?:address|verif|rejected|unknown)"
    r"|size (?:limit|exceed)|too (?:large|big)|\b(?:spf|dmarc) (?:check|fail|policy)|suspend"
    r"|account is disabled"
    r"|\b(?:helo|ehlo) command|client host|sender(?:'s)? domain|domain of sender"
    r"|(?<![\d.])5\.1\.[78]\b(?!\.\d)"
)
"""The email was rejected although the mailbox may exist: as spam, for its size or its sender."""

MAILBOX_FULL = (
    r"(?<![\d.])[45]\.2\.2\b(?!\.\d)|box (?:is )?full|(?:mailbox|disk|storage) (?:size|quota)"
    r"|(?:mailbox|recipient|user)(?: is)? over ?quota|out of storage|ящик переполнен"
)
"""The recipient has no room for the email. The Russian is "the mailbox is full"."""

RECIPIENT_REFUSES = (
    r"\bsaid:|un(?:deliverable|verified) address|you (?:are trying|tried) to (?:contact|reach)"
    r"|\bthe recipient\b.{0,30}\bexceeded|(?:to|for) (?:this|that) (?:recipient|address)"
    r"|gr[ae]y-?list|\bby (?:the )?recipient"
)
"""The reply is about one recipient or quotes that recipient's server, whatever else it says."""

CONTENT_REFUSED = (
    r"(?<![\d.])5\.(?:6\.\d+|3\.4|2\.[13])\b(?!\.\d)|too (?:large|big|long)|\bsize\b"
    r"|attachment|virus|malware|\bcontent\b"
)
"""This one email is refused, as for its size."""

NO_PASSWORDS = (
    r"basic authentication is|smtpclientauthentication is disabled|no suitable authentication"
    r"|5\.7\.139\b(?!.*credentials were incorrect)"
)
"""The refusals of Microsoft 365, and aiosmtplib's error for a server that offers only OAuth."""

LOGIN_REFUSED = (
    r"authentication (?:is )?(?:required|failed)|(?:not|must be) (?:authenticated|logged in)"
    r"|\bauth (?:is )?required|authenticate first|auth extension is not supported"
    r"|relay(?:ing)? (?:access )?(?:denied|not (?:permitted|allowed))|unable to relay"
)
"""The server wants a login, or another one, before it passes mail on to other domains."""

SENDER_REFUSED = (
    r"\bsender\b|(?<![\d.])[45]\.1\.[78]\b(?!\.\d)|\bfrom:? (?:address|header|field)|mail from"
    r"|send ?as ?denied|not (?:allowed|authori[sz]ed|permitted) to send|address is not verified"
    r"|client host|\b(?:helo|ehlo) command|\b(?:your account|sending|outgoing mail)\b.{0,40}"
    r"(?:suspended|disabled|blocked)|отправител|отправка\b.{0,40}(?:заблокирована|запрещена)"
)
"""The server takes nothing from our address or machine.

The Russian is "sender" and "sending is blocked (forbidden)".
"""

DAILY_LIMIT = (
    r"(?<![\d.])5\.4\.5\b(?!\.\d)|\bdaily\b|(?:per|a|/) ?day\b|\b24 ?h(?:ours?)?\b|spam limit"
    r"|submissionquota|relay quota|суточн|дневной лимит|(?:в|за) (?:сутки|день)"
)
"""Our mailbox has sent all that it may in a day. The Russian is "daily" and "in a day"."""

RATE_LIMIT = (
    r"\brate\b|ratelimit|throttl|too (?:many|much|fast|quickly)|slow down|hourly"
    r"|per (?:\d+ )?(?:second|minute|hour)|(?:send\w*|outgoing|messages?|mails?) (?:limit|quota)"
    r"|limit (?:is |was |has been )?(?:exceeded|reached)"
    r"|лимит|слишком (?:много|часто)"
)
"""Our mailbox sends too fast. The Russian is "limit" and "too many (often)"."""

SUSPECTED_OF_SPAM = r"under suspicion of spam"
"""Yandex's answer to every email for a day, once a mailbox has passed its limit."""

BOUNCE_SUBJECT = r"returned mail|undeliver(?:able|ed mail)|mail delivery fail"
"""The start of a bounce's subject."""

DELIVERY_FAILURE = r"undeliver|fail(?:ed|ure)|rejected|(?:not|n't) (?:be )?deliver|не доставлено"
"""The email was not delivered, for whatever reason. The Russian is "not delivered"."""

FORWARDED_FROM = (
    r"(?:generated|expanded|forwarded|redirected|aliased) (?:from|by|for)|(?:alias|member) of"
    r"|on behalf of|\bvia|original(?:ly)? (?:recipient|address|sent to|addressed to)"
    r"|пере(?:слано|направлено|адресовано) (?:с|от)(?: адреса| ящика)?"
    r"|исходный (?:получатель|адрес)"
)
"""The words before an address that passed the email on.

The Russian is "forwarded from (the address)" and "original recipient (address)".
"""

ASK_FOR_HELP = (
    r"ask|contact|write to|questions|support|help"
    r"|(?:обратитесь|пишите|напишите)(?: на| по адресу)?|вопросы|поддержк[аи]"
)
"""The words before the address of a provider's support.

The Russian is "turn (write) to", "questions" and "support".
"""

RETURNED_EMAIL = (
    r"below this line|this is a copy of|original message|the header of the original"
    r"|исходное (?:сообщение|письмо)"
)
"""The words in the rule above the email that a bounce returns. The Russian is "original email"."""

DELIVERY_DELAY = (
    r"\A.*(?:warning|delay)|warning (?:message )?only|only a (?:temporary failure|warning)"
    r"|not yet been delivered|has been delayed|will (?:be retried|retry|keep trying|continue)"
    r"|доставка (?:\w+ )?(?:задерж|отложена)|(?:пока|ещ[её]) не (?:было )?доставлено"
    r"|попытки (?:доставки )?(?:будут )?продолж"
)
"""The server is still trying.

The Russian is "delivery is delayed (postponed)", "not yet delivered" and "attempts will continue".
"""
