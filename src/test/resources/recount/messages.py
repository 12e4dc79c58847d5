"""Reads the messages that a process took, from its log in an export, without any code of Autonet: protobuf, data items (ANS-104),
and rows of a table with the way to its root (docs/spec/process.md, PROC-16)."""

from collections import namedtuple
from hashlib import sha256
from struct import pack, unpack_from

# Its place and time in the log, who sent it, the name and the fields of a command, and the place in the sender's own log if that
# is a process. A deadline that has passed is a Tick.
Message = namedtuple('Message', 'slot time sender action body sent')


def number(data, at):
    value = shift = 0
    while True:
        value |= (data[at] & 127) << shift
        shift, at = shift + 7, at + 1
        if data[at - 1] < 128:
            return value, at


def fields(message):
    """The fields of a protobuf message: {number: [values]}."""
    found, at = {}, 0
    while at < len(message):
        key, at = number(message, at)
        value, at = number(message, at)
        if key & 7 == 2:
            value, at = message[at:at + value], at + value
        found.setdefault(key >> 3, []).append(value)
    return found


def one(found, key, default=b''):
    return found.get(key, [default])[-1]


def inner(found, *keys):
    """The fields of a message within others."""
    for key in keys:
        found = fields(one(found, key))
    return found


def numbers(packed):
    found, at = [], 0
    while at < len(packed):
        value, at = number(packed, at)
        found.append(value)
    return found


def signed(item):
    """Who signed a data item, the name of its command, and that command."""
    signature, owner = {1: (512, 512), 2: (64, 32), 3: (65, 65), 0x8001: (3373, 1984)}[unpack_from('<H', item)[0]]
    at = 2 + signature + owner
    sender = sha256(item[at - owner:at]).digest()
    for _ in ('target', 'anchor'):
        at += 1 + 32 * item[at]
    tags = item[at + 16:at + 16 + unpack_from('<Q', item, at + 8)[0]]
    name = tags.index(b'\x0cAction') + 7
    action = tags[name + 1:name + 1 + tags[name] // 2].decode()
    return sender, action, fields(item[at + 16 + len(tags):])


def messages(log):
    at = 0
    while at < len(log):
        size = unpack_from('>i', log, at)[0]
        entry, at = fields(log[at + 4:at + 4 + size]), at + 4 + size
        source, outcome = inner(entry, 5), inner(entry, 6)
        place = one(entry, 2, 0), one(entry, 4, 0)
        if 2 in outcome or 3 in outcome:
            continue  # It was refused, or a deadline was only moved.
        if 3 in source:
            yield Message(*place, *signed(one(source, 3)), 0)
        elif 4 in source:
            yield Message(*place, b'', 'Tick', {}, 0)
        elif 5 in source:
            sent = inner(source, 5)
            told = inner(sent, 6, 1)
            yield Message(*place, one(inner(sent, 1), 2), one(told, 2).decode(), inner(told, 3), one(sent, 2, 0))


def listed(entry, root):
    """A member, its weight and its delegations, if its row leads to the root of the roll."""
    member, voter = one(entry, 1), one(entry, 2)
    size, length = b'', len(voter)
    while length > 127:
        size, length = size + bytes([length & 127 | 128]), length >> 7
    node = sha256(b'\0' + pack('>i', 32) + member + b'\x0a\x20' + member + b'\x12' + size + bytes([length]) + voter)
    for step in map(fields, entry.get(3, [])):
        bit, beside = one(step, 1, 0), one(step, 2)
        ones = member[bit // 8] & 128 >> bit % 8
        node = sha256(b'\1' + pack('>i', bit) + (beside + node.digest() if ones else node.digest() + beside))
    assert node.digest() == root, f'{member.hex()} does not stand so in the roll'
    rows = {one(pair, 1).decode(): inner(pair, 2) for pair in map(fields, fields(voter).get(3, []))}
    return member, int(one(fields(voter), 1)), rows
