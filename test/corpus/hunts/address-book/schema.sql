CREATE TABLE customers (id int PRIMARY KEY, revision int NOT NULL DEFAULT 0);
CREATE TABLE addresses (customer_id int REFERENCES customers, slot int, is_default boolean NOT NULL, PRIMARY KEY (customer_id, slot));
INSERT INTO customers SELECT generate_series(0, 2);
INSERT INTO addresses SELECT id, slot, slot = 0 FROM customers, generate_series(0, 3) slot;
