-- The postgres image runs this once, when its volume is empty.
-- The image requires a password for the superuser. It is moved to an ordinary role here, so the
-- superuser can connect only from inside the container.
\getenv password POSTGRES_PASSWORD
CREATE ROLE veche LOGIN PASSWORD :'password';
CREATE DATABASE veche OWNER veche;
ALTER ROLE postgres PASSWORD NULL;
