-- Replicas that start together would collide.
SELECT pg_advisory_lock(1);
CREATE TABLE IF NOT EXISTS notes (id bigserial PRIMARY KEY, text text NOT NULL);
CREATE TABLE IF NOT EXISTS sessions (token text PRIMARY KEY, expires timestamptz NOT NULL);
SELECT pg_advisory_unlock(1);
