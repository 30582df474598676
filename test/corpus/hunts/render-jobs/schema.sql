CREATE TABLE jobs (id serial PRIMARY KEY, document int NOT NULL, state text NOT NULL DEFAULT 'queued', attempt int NOT NULL DEFAULT 0, deadline timestamptz);
CREATE TABLE attempts (job_id int REFERENCES jobs, number int, worker text, outcome text, PRIMARY KEY (job_id, number));
