CREATE TABLE holds (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), show_id int NOT NULL, status text NOT NULL DEFAULT 'held', expires_at timestamptz NOT NULL);
CREATE TABLE tickets (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), hold_id uuid UNIQUE REFERENCES holds);
