"""A librdkafka consumer of `orders`. Its arguments are the folder with confluent-kafka, one of `HANDLERS` and the trial's folder."""

import os
import sys
import time

_, packages, mode, directory = sys.argv
sys.path.insert(0, packages)

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition  # noqa: E402

is_transactional = mode in ("transactional", "offsets-outside", "aborts-and-continues")
common = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer({**common, **({"transactional.id": "billing"} if is_transactional else {})})
if is_transactional:
    producer.init_transactions()
consumer = Consumer(
    {
        **common,
        "group.id": "billing",
        "auto.offset.reset": "latest" if mode == "starts-at-latest" else "earliest",
        "enable.auto.commit": False,
        "fetch.wait.max.ms": 300,
        "heartbeat.interval.ms": 300,
    }
)


def send(key, value):
    producer.produce("invoices", key=key, value=value)
    producer.flush()


def commit(record):
    consumer.commit(record, asynchronous=False)


def append(name, line):
    with open(f"{directory}/{name}", "a+") as file:
        file.write(f"{line}\n")
        file.seek(0)
        return file.read().split()


def transact(record, sends_offsets=True):
    producer.begin_transaction()
    send(record.key(), record.value())
    if sends_offsets:
        offsets = [TopicPartition(record.topic(), record.partition(), record.offset() + 1)]
        producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata())
    producer.commit_transaction()


def abort_on_error(record):
    try:
        transact(record)
    except KafkaException:
        producer.abort_transaction()


def copy(record):
    send(record.key(), record.value())


def filter_slowly(record):
    if is_restarted:
        time.sleep(3)
    if record.offset() != 2:
        copy(record)


def store(record):
    append("rows", record.key().decode())


def send_sum(record):
    send("sum", str(sum(map(int, append("amounts", record.value().decode())))))


# The steps for each record.
HANDLERS = {
    "transactional": [transact],
    "offsets-outside": [lambda record: transact(record, sends_offsets=False), commit],
    "aborts-and-continues": [abort_on_error],
    "at-least-once": [copy, commit],
    "ignores-failure": [copy, commit],
    "at-most-once": [commit, copy],
    "starts-at-latest": [copy],
    "slow-filter": [filter_slowly, commit],
    "sink": [store, commit],
    "sink-commits-first": [commit, store],
    "encodes": [lambda record: send(None, record.key().hex()), commit],
    "sums": [send_sum, commit],
}

is_restarted = len(append("started", os.getpid())) > 1
consumer.subscribe(["orders"])
while True:
    record = consumer.poll(1)
    if record is not None and not record.error():
        for step in HANDLERS[mode]:
            step(record)
