"""Follows a program's exported log without any code of Autonet: argument 1 is the file. Prints how many messages the program
got, and the chain over them (docs/spec/program.md, PROG-04). Fails if an entry does not follow from the one before
(docs/spec/process.md, "Ids and hashes")."""

import struct
import sys
from hashlib import sha256


def fields(message):
    """The fields of a protobuf message: {number: [values]}."""
    found, at = {}, 0

    def number():
        nonlocal at
        value = shift = 0
        while True:
            byte = message[at]
            at += 1
            value |= (byte & 127) << shift
            shift += 7
            if byte < 128:
                return value

    while at < len(message):
        key = number()
        if key & 7 == 0:
            value = number()
        else:
            size = number()
            value = message[at:at + size]
            at += size
        found.setdefault(key >> 3, []).append(value)
    return found


def one(found, key, default=b''):
    return found.get(key, [default])[-1]


def hashed(*parts):
    return sha256(b''.join(parts)).digest()


def wide(value):
    return value.to_bytes(32, 'big')


def item_id(item):
    """Of a signed data item (ANS-104): the hash of its signature."""
    size = {1: 512, 2: 64, 3: 65, 0x8001: 3373}[struct.unpack_from('<H', item)[0]]
    return hashed(item[2:2 + size])


def message_ids(program, slot, source, event, body):
    """The ids of the messages that an event gives to the program."""
    if event == 'Ticked':
        for tick in range(one(body, 2, 0), one(body, 3, 0) + 1):
            yield hashed(program, b'cron', struct.pack('>q', tick))
    elif event in ('Spawned', 'Assigned'):
        if 3 in source:
            yield item_id(one(source, 3))
        elif 4 in source:
            yield hashed(program, b'stopped', struct.pack('>q', slot))
        else:
            sent = fields(one(source, 5))
            sender = one(fields(one(sent, 1)), 2)
            yield hashed(sender, struct.pack('>qi', one(sent, 2, 0), one(sent, 3, 0)))


def main(path):
    log, at, messages = open(path, 'rb').read(), 0, 0
    previous = chain = None
    while at < len(log):
        size = struct.unpack_from('>i', log, at)[0]
        entry = fields(log[at + 4:at + 4 + size])
        at += 4 + size
        program = one(fields(one(entry, 1)), 2)
        if previous is None:
            previous, chain = program, hashed(program)
        own = hashed(
            hashed(b'autonet/entry/1'), program, *(wide(one(entry, key, 0)) for key in (2, 3, 4)),
            *(hashed(one(entry, key)) for key in (5, 6, 7)), previous)
        assert one(entry, 8) == previous and one(entry, 9) == own, f'entry {one(entry, 2, 0)} does not follow'
        previous = own
        source = fields(one(entry, 5))
        for event in map(fields, fields(one(entry, 6)).get(1, [])):
            for message in message_ids(program, one(entry, 2, 0), source, one(event, 1).decode(), fields(one(event, 2))):
                chain = hashed(hashed(program, struct.pack('>q', messages), message), chain)
                messages += 1
    print(messages, chain.hex())


main(sys.argv[1])
