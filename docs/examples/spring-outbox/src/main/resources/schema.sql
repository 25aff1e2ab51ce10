CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY);

-- One event per order. Several events per order would need a sequence number to stay in order.
CREATE TABLE IF NOT EXISTS outbox (order_id TEXT PRIMARY KEY, created TIMESTAMP DEFAULT CURRENT_TIMESTAMP, error TEXT);

-- UNIQUE also holds when two instances insert at once. A SELECT before the INSERT would not.
CREATE TABLE IF NOT EXISTS invoices (order_id TEXT NOT NULL UNIQUE);
