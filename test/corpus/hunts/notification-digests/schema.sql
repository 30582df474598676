CREATE TABLE subscriptions (user_id int PRIMARY KEY);
CREATE TABLE digests (id serial PRIMARY KEY, user_id int NOT NULL, events text[] NOT NULL);
