CREATE TABLE item (id serial PRIMARY KEY, text text NOT NULL);
