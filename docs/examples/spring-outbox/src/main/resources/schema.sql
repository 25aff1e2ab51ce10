CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY);

-- AUTOINCREMENT never reuses an ID, so a slow relay cannot delete a newer row by mistake.
CREATE TABLE IF NOT EXISTS outbox (id INTEGER PRIMARY KEY AUTOINCREMENT, order_id TEXT NOT NULL);

-- UNIQUE also holds when two instances insert at once. A SELECT before the INSERT would not.
CREATE TABLE IF NOT EXISTS invoices (number INTEGER PRIMARY KEY, order_id TEXT NOT NULL UNIQUE);
