# Contact requests.

contact-ask = Request contact
question-introduction = <b>Would you like to add a few words?</b> Write how you could be useful to each other. Without a text, only your organisation’s profile is sent.
form-name-introduction = contact request
contact-sent = <b>Your request has been sent to everyone who represents { $organisation }.</b> The answer will arrive here.
contact-text = Message: { $words }

contact-request = { $organisation } would like you to get in touch. Share your contact details?
contact-request-note = { $name }, { $position }, is asking.
contact-what-goes = If you press “Share my contact details”, { $name } will receive: { $person }, { $position }, { $phone }, { $email }
contact-give = Share my contact details
contact-not-now = Not now
contact-given = <b>Contact details have been sent to { $name }, { $organisation }.</b>
contact-declined = <b>{ $organisation } will be notified that now is not a good time.</b> If you change your mind, share your contact details with the button below.
contact-pending = { $organisation } would like you to get in touch
contact-open = Answer the request

contact-got = { $organisation } is expecting your call or email
contact-got-note = { $person }, { $position }
    { $phone }, { $email }
contact-not-now-notice = { $organisation }: now is not a good time
contact-not-now-notice-note = You can ask again after 30 days. If it is urgent, the organisers can help.
contact-not-heard = There may be no answer: { $organisation } is not receiving messages at present
contact-not-heard-note = The organisers can help you get in touch.

contact-contact = <b>Contact details you were given:</b> { $person }, { $position }, { $phone }, { $email }
contact-asked-since = You asked them to get in touch: { $at }. There is no answer yet.
contact-not-now-since = You asked them to get in touch: { $at }. Now is not a good time; you can ask again 30 days after that request.
contact-contact-gone = You were given contact details, but that person no longer represents the organisation. You can ask again 30 days after your last request: { $at }.
contact-out-of-reach = This organisation is not receiving messages at present. The organisers can help you get in touch.

contact-asked-already = Your organisation has already asked { $organisation } to get in touch: { $at }. You can ask again after 30 days.
contact-made-already = { $name } has already been given contact details.
contact-over = This request is no longer valid: { $organisation } has left the cluster, or the person who asked no longer represents it.
contact-own = You represent this organisation yourself.
contact-none = There is no such request, or it is not for your organisation.
