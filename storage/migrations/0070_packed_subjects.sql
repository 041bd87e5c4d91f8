-- The forms of links and project roles now pack two ids into a subject as first * 1000000 + second.
UPDATE drafts SET subject = subject / 16777216 * 1000000 + subject % 16777216 WHERE form = 'link';
UPDATE drafts SET subject = subject / 10000000 * 1000000 + subject % 10000000
WHERE form IN ('project_invite', 'project_join');
UPDATE sent_messages SET subject = subject / 16777216 * 1000000 + subject % 16777216 WHERE form = 'link';
UPDATE sent_messages SET subject = subject / 10000000 * 1000000 + subject % 10000000
WHERE form IN ('project_invite', 'project_join');
