-- The hash of the command menu that the bot last set in this Telegram chat; NULL if unknown.
ALTER TABLE identities ADD COLUMN command_menu_hash TEXT;
