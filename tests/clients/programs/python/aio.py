"""aiokafka: with its defaults, and idempotent."""

import asyncio

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition

from told import REQUEST_TIMEOUT_MS, acked, end_of_stdin, failed, messages, read, refused, run, say


async def defaults(bootstrap, topic, codecs):
    servers = bootstrap.split(",")
    for codec, value, key, headers in messages(codecs):
        async with AIOKafkaProducer(bootstrap_servers=servers, compression_type=codec) as producer:
            last = (await producer.send_and_wait(topic, value, key, headers=headers)).offset
            say(f"acked {last}")
    partition = TopicPartition(topic, 0)
    consumer = AIOKafkaConsumer(bootstrap_servers=servers)
    consumer.assign([partition])
    async with consumer:
        await consumer.seek_to_beginning(partition)
        async for message in consumer:
            read(message.offset, message.key, message.headers, message.value)
            if message.offset >= last:
                break


def subscribe(bootstrap, topic):
    async def start():
        async with AIOKafkaConsumer(topic, bootstrap_servers=bootstrap.split(","), group_id="group") as consumer:
            await asyncio.wait_for(consumer.getone(), 20)

    refused(lambda: asyncio.run(start()))


def transact(bootstrap, topic):
    async def start():
        # The first thing that a transactional producer does is to ask for its id.
        async with AIOKafkaProducer(bootstrap_servers=bootstrap.split(","), transactional_id="id"):
            pass

    refused(lambda: asyncio.run(start()))


async def produce(bootstrap, topic, rate):
    producer = AIOKafkaProducer(
        bootstrap_servers=bootstrap.split(","),
        enable_idempotence=True,
        # aiokafka 0.14 drops a batch that has had no leader for this long, and never fills the gap in its sequence. So
        # the timeout must outlast an election with several split votes.
        request_timeout_ms=4 * REQUEST_TIMEOUT_MS,
    )
    await producer.start()
    over = end_of_stdin()
    pending = set()

    async def hear(value, sent):
        try:
            acked(value, (await sent).offset)
        except Exception as error:
            failed(value, repr(error))

    value = 0
    while not over.is_set():
        # One after another: what waits for metadata side by side goes on in any order.
        sent = await producer.send(topic, str(value).encode(), partition=0)
        task = asyncio.create_task(hear(value, sent))
        pending.add(task)
        task.add_done_callback(pending.discard)
        value += 1
        await asyncio.sleep(1 / rate)
    await asyncio.gather(*pending)
    await producer.stop()


async def consume(bootstrap, topic, count):
    consumer = AIOKafkaConsumer(bootstrap_servers=bootstrap.split(","), enable_auto_commit=False)
    partition = TopicPartition(topic, 0)
    consumer.assign([partition])
    await consumer.start()
    await consumer.seek_to_beginning(partition)
    for _ in range(count):
        message = await consumer.getone()
        say(f"{message.offset} {message.value.decode()}")
    await consumer.stop()


def main(verb):
    return lambda *arguments: asyncio.run(verb(*arguments))


if __name__ == "__main__":
    run(
        defaults=main(defaults),
        subscribe=subscribe,
        transact=transact,
        produce=main(produce),
        consume=main(consume),
    )
