# Letters to members, and what they answer.

letter-ending-reply = A question for the organisers? Just reply to this e-mail. To answer an invitation, vote or choose which e-mails you get, open a link in it and log in with the same address.
letter-from-stranger-subject = Your e-mail was not passed on
letter-from-stranger =
    We do not know this address, so your e-mail has not been passed on or kept.

    If you take part in the cluster, write from the address at which you get our e-mails. If you do not yet, log in to the members’ page: { $address }
letter-doubtful = (The mail server could not confirm that this e-mail came from this address. Phone the sender before you do what it asks.)
letter-files-refused = Files that did not fit: { $names }
letter-file-left = The file “{ $name }” did not fit into the e-mail. You will find it on your page: { $address }
