var orderId = record.headers().lastHeader("order-id");
if (orderId == null) return;
try (var database = DriverManager.getConnection("jdbc:sqlite:payments.db")) {
  // The column order_id is UNIQUE, which makes the second INSERT do nothing.
  database.createStatement().execute("CREATE TABLE IF NOT EXISTS payments (order_id TEXT UNIQUE)");
  var insert = database.prepareStatement("INSERT INTO payments VALUES (?) ON CONFLICT DO NOTHING");
  insert.setString(1, new String(orderId.value(), StandardCharsets.UTF_8));
  System.out.println(insert.executeUpdate() == 1 ? "Paid." : "Already paid.");
}
