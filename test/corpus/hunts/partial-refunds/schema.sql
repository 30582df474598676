CREATE TABLE orders (id int PRIMARY KEY, total int NOT NULL, refunded int NOT NULL DEFAULT 0);
CREATE TABLE payouts (id uuid PRIMARY KEY, order_id int NOT NULL, amount int NOT NULL);
INSERT INTO orders SELECT n, 100 FROM generate_series(0, 9) n;
