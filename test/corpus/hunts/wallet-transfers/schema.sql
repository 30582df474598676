CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL CHECK (balance >= 0));
CREATE TABLE transfers (id text PRIMARY KEY, source int, target int, amount int);
INSERT INTO accounts SELECT n, 1000 FROM generate_series(0, 3) n;
