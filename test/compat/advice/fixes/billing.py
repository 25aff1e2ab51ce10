"""A billing program for librdkafka; see billing.ts. Its first argument is the folder with confluent-kafka."""

import os
import sys

_, packages, name, *flags = sys.argv
sys.path.insert(0, packages)

from confluent_kafka import Consumer, Producer  # noqa: E402

common = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer({**common, "delivery.timeout.ms": 5000})
consumer = Consumer(
    {
        **common,
        "group.id": name,
        "auto.offset.reset": "earliest",
        "enable.auto.commit": "auto-commit" in flags,
        "auto.commit.interval.ms": 100,
        "session.timeout.ms": 4000,
        "heartbeat.interval.ms": 500,
    }
)

consumer.subscribe([f"{name}-orders"])
while True:
    order = consumer.poll(1)
    if order is None or order.error():
        continue
    errors = []
    producer.produce(f"{name}-invoices", order.value(), on_delivery=lambda error, _: errors.append(error))
    while producer.flush(0.5) > 0 and "flushes-once" not in flags:
        pass
    if any(errors) and "only-flushes" not in flags:
        sys.exit(f"failed {order.value().decode()}: {errors}")
    consumer.commit(order, asynchronous=False)
