# Outgoing and incoming email.

email-footer-reply = A question for the organisers? Just reply to this email. To answer an invitation or vote, open a link in it and sign in with the same address.
email-from-stranger-subject = Your email was not forwarded
email-from-stranger =
    We do not recognise this address, so your email has not been forwarded or stored.

    If you take part in the cluster, write from the address at which you get our emails. If you do not yet, sign in to the website: { $address }
email-unreadable = <b>An incoming email was not passed on.</b> It may be too large, damaged, automatic, unverified or over its sender’s limit. Such emails are flagged in the cluster’s mailbox: read them there. This notice will not be repeated today.
email-files-resend = Files not passed on: { $files }. They are too large or too many, or their contents do not match their extension. Save them again, for example as PDF, and send them separately.
email-files-refused = Files over the limit or with suspicious contents: { $names }. They remain in the cluster’s mailbox.
email-file-omitted = The file “{ $name }” was too large to attach. You will find it on the website: { $address }
