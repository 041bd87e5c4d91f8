# Validation errors. $field is inn, ogrn, kpp or phone.

answers-empty = The answer is empty. Write it as text and send it again.
answers-too-long = The answer is too long: the limit is { $limit } { $limit ->
        [one] character
       *[other] characters
    }. Shorten it by { $excess } { $excess ->
        [one] character
       *[other] characters
    } and send it again.
answers-name-letters = A name needs at least one letter. Enter it in full and send it again.
answers-surplus-contact = A person can have one phone and one email address, so there is no place for { $value }. Keep one of each and send it again.
answers-public-contact = Others will see this, so it takes no telephone or email address. Leave out { $value } and send it again.
answers-nonsense = “{ $typed }” does not look like an answer. Enter it in full and send it again.

answers-number-absent = { $field ->
        [inn] There are no digits in the answer. Send the INN: 10 digits for an organisation, 12 for an entrepreneur.
        [ogrn] There are no digits in the answer. Send the OGRN (13 digits) or OGRNIP (15 digits).
        [kpp] There are no digits in the answer. Send the KPP: 9 characters.
       *[phone] There are no digits in the answer. Send the phone number, for example +7 (383) 000-00-01.
    }
answers-number-odd = { $field ->
        [inn] An INN consists of digits only, but your answer has letters or symbols. Send one INN in digits.
       *[ogrn] An OGRN consists of digits only, but your answer has letters or symbols. Send one OGRN in digits.
    }
answers-number-fix = { $field ->
        [inn] The INN has characters other than digits. Did you mean { $number }? If so, confirm; if not, send the INN again.
        [ogrn] The OGRN has characters other than digits. Did you mean { $number }? If so, confirm; if not, send the OGRN again.
        [kpp] There is a typo in the KPP. Did you mean { $number }? If so, confirm; if not, send the KPP again.
       *[phone] There is a typo in the phone number. Did you mean { $number }? If so, confirm; if not, send the number again.
    }

answers-inn-length = <b>An INN has 10 or 12 digits</b>
    This has { $count }. Check it and send it again.
answers-inn-is-ogrn = You entered { $count } digits: this looks like an { $count ->
        [15] OGRNIP
       *[13] OGRN
    }. Send the INN: 10 digits for an organisation, 12 for an entrepreneur.
answers-inn-zeros = An INN cannot be all zeros. Send your organisation’s INN.
answers-pasted-inn-wrong = There is a mistake in the INN { $number }: its check digit or its length is wrong. Compare it with the document, then send the text again with the right number, or without it.
answers-pasted-kpp-wrong = There is a mistake in the KPP { $number }: it needs 9 characters in a row. Compare it with the document, then send the text again with the right number, or without it.
answers-pasted-ogrn-wrong = There is a mistake in the OGRN { $number }: its check digit or its length is wrong. Compare it with the document, then send the text again with the right number, or without it.
answers-inn-checksum = There is a mistake in the INN: its check digits do not match. Compare every digit with the document and send it again.

answers-ogrn-length = An OGRN has 13 digits, an OGRNIP 15. You entered { $count } { $count ->
        [one] digit
       *[other] digits
    }. Check it and send it again.
answers-ogrn-is-inn = You entered { $count } digits: this looks like an INN. Send the OGRN (13 digits) or OGRNIP (15 digits).
answers-ogrn-first-digit = { $count ->
        [15] An OGRNIP begins with 3, and the number you entered begins with { $digit }.
       *[13] An OGRN begins with 1 or 5, and the number you entered begins with { $digit }.
    } Check it and send it again.
answers-ogrn-checksum = { $count ->
        [15] There is a mistake in the OGRNIP: its check digit does not match.
       *[13] There is a mistake in the OGRN: its check digit does not match.
    } Compare every digit with the document and send it again.
answers-ogrn-needs-entrepreneur = You entered the INN of an entrepreneur (12 digits), but an OGRN of 13 digits belongs to an organisation. Send the OGRNIP of 15 digits or correct the INN.
answers-ogrn-needs-organisation = You entered the INN of an organisation (10 digits), but an OGRNIP of 15 digits belongs to an entrepreneur. Send the OGRN of 13 digits or correct the INN.

answers-kpp-length = A KPP has 9 characters. You entered { $count } { $count ->
        [one] character
       *[other] characters
    }. Check it and send it again.
answers-kpp-shape = A KPP consists of digits; only the fifth and sixth characters may be Latin letters. Check it and send it again.
answers-kpp-zeros = A KPP cannot be all zeros. Send the KPP from the certificate or the register extract.

answers-phone-odd = A phone number may contain digits, “+”, brackets and hyphens, but your answer has letters or symbols. Send one number, for example +7 (383) 000-00-01 ext. 12.
answers-phone-no-code = The area code is missing. Send the whole number, for example +7 (383) 000-00-01.
answers-phone-no-country = The country code is missing. Begin the number with “+”, for example +1 415 555 0123.
answers-phone-foreign = The cluster’s country has no such phone number. Check the digits. If the number is from another country, begin it with “+” and the country code.
answers-phone-digit-missing = A digit is missing: a Russian number has 10 digits after +7 or 8. Check the number and send it again.
answers-phone-short = The phone number is too short. Send the whole number, including the area code, for example +7 (383) 000-00-01.
answers-phone-long = The phone number has the wrong number of digits. A Russian number has 10 digits after +7; for another country, begin with “+” and the country code.
answers-phone-country = No country has this dialling code. Check the digits after “+” and send the number again.

answers-email-at = There is no “@” in the email address. Send the whole address, for example name@example.org.
answers-email-fix = There is a typo in the address. Did you mean { $address }? If so, confirm; if not, send the address again.
answers-email-two-scripts = { $typed } mixes Russian and Latin letters. Switch the keyboard, type the address again and send it.
answers-email-shape = { $typed } does not look like an email address. Send one address, for example name@example.org.

answers-date-shape = This date could not be read: { $typed }. Enter the day, month and year, for example 05.07.2016 or 5 July 2016.
answers-date-year = Check the year: you entered { $year }. Enter the day, month and year, for example 05.07.2016.
answers-date-year-missing = The year is missing. Enter the day, month and year, for example 05.07.2016.
answers-date-year-missing-fix = The year is missing. Did you mean { $date }? If so, confirm; if not, send the date with the year.
answers-date-month = There is no month { $month }. Enter the day, month and year, for example 05.07.2016.
answers-date-day = There is no such date: { $month ->
        [1] January
        [2] February
        [3] March
        [4] April
        [5] May
        [6] June
        [7] July
        [8] August
        [9] September
        [10] October
        [11] November
       *[12] December
    } { $year } has { $days } { $days ->
        [one] day
       *[other] days
    }, but you entered { $day }. Check it and send it again.
answers-reason-words = Give the reason in words.

# Date and time errors. $offer is the suggested value, or "none".

date-shape = This day and time could not be read: { $typed }. Enter the day, month and time or, for example, “tomorrow 10am” or “in a week at 15:30”.
date-past-shape = This time could not be read: { $typed }. Enter, for example, “10:05”, “yesterday 10:05” or “5 July 14:00”.
date-day-shape = This day could not be read: { $typed }. Enter the day and month or, for example, “tomorrow” or “in 2 weeks”.
date-past-day-shape = This day could not be read: { $typed }. Name one day: for example, “yesterday”, “Thursday” or “15 December”. Add the year if it was a year ago or more.
date-clock = There is no such time: { $time }. Enter the day and time again: hours from 00 to 23, minutes from 00 to 59.
date-month = There is no month { $month }. Enter the date again: first the day, then the month.
date-year = Check the year: { $year }. Enter the date again.

date-time-missing = The time is missing: { $date }. Enter the day and time together.
date-time-unneeded = { $offer ->
        [none] Only the day is needed here, not the time. Enter the day again.
       *[other] Only the day is needed here, not the time. If you meant { $offer }, confirm; if not, enter the day again.
    }
date-range = { $offer ->
        [none] One time is needed here, not a range. Enter the day and time again.
       *[other] One time is needed here, not a range. If you meant { $offer }, confirm; if not, enter the day and time again.
    }
date-end-early = The end must be later than the start. Enter the time again.
date-bare = { $offer ->
        [none] “{ $typed }” could be a day, an hour or a year. Enter the time with minutes, for example 10:00, and the year with four digits.
       *[other] “{ $typed }” could be a day, an hour or a year. If you meant { $offer }, confirm; if not, enter the time with minutes and the year with four digits.
    }
date-hour = { $offer ->
        [none] Does “{ $typed }” mean { $early } or { $late }? Enter the day and time again, including the minutes.
       *[other] Does “{ $typed }” mean { $early } or { $late }? If you meant { $offer }, confirm; if not, enter the day and time again, including the minutes.
    }
date-midnight = { $offer ->
        [none] Midnight could be the beginning or the end of the day. Enter the date with 00:00 (the beginning) or 23:59 (the end).
       *[other] Midnight could be the beginning or the end of the day. If you meant { $offer }, confirm; if not, enter the date with 00:00 (the beginning) or 23:59 (the end).
    }
date-two = { $offer ->
        [none] “{ $typed }” could mean { $date } or { $other }. Enter the date, with the month as a word.
       *[other] “{ $typed }” could mean { $date } or { $other }. If you meant the first ({ $offer }), confirm; if not, enter the date, with the month as a word.
    }
date-weekday = The day of the week does not match: “{ $typed }”, but { $date } is a { $weekday ->
        [1] Monday
        [2] Tuesday
        [3] Wednesday
        [4] Thursday
        [5] Friday
        [6] Saturday
       *[7] Sunday
    }. { $offer ->
        [none] Check the date and write it again.
       *[other] If the date is right ({ $offer }), confirm; if not, write it again.
    }

date-passed = { $offer ->
        [none] That time has already passed: { $at }. Enter a day and time in the future.
       *[other] That time has already passed: { $at }. If you meant { $offer }, confirm; if not, enter the day and time again.
    }
date-day-ahead = That day is still to come. Enter today’s date or an earlier one.
date-day-passed = { $offer ->
        [none] That day has already passed: { $date }. Enter today or a later day.
       *[other] That day has already passed: { $date }. If you meant { $offer }, confirm; if not, enter the day again.
    }
date-date-passed = { $offer ->
        [none] That date has passed this year. Write the date with its year.
       *[other] That date has passed this year. Do you mean { $date }?
    }
date-far = { $offer ->
        [none] Is that { $date }? Write the date with its year.
       *[other] { $date }, is that right?
    }

date-time-skipped = { $offer ->
        [none] There is no { $time } on that day: the clocks go forward ({ $date }). Enter another time.
       *[other] There is no { $time } on that day: the clocks go forward ({ $date }). If you meant { $offer }, confirm; if not, enter another time.
    }
date-time-twice = { $offer ->
        [none] { $time } occurs twice on that day: the clocks go back ({ $date }). Enter another time.
       *[other] { $time } occurs twice on that day: the clocks go back ({ $date }). If you meant the first one, { $offer }, confirm; if not, enter another time.
    }
