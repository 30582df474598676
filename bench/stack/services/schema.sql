CREATE TABLE products (id integer PRIMARY KEY, name text NOT NULL);
CREATE TABLE stock (id integer PRIMARY KEY, sold integer NOT NULL) WITH (fillfactor = 20);
INSERT INTO products SELECT id, 'product ' || id FROM generate_series(0, 999) AS id;
INSERT INTO stock SELECT id, 0 FROM generate_series(0, 999) AS id;
ANALYZE;
