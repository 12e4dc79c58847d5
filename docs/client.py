"""A client of Autonet: sends ATN from an account of its own and watches that account's log.

Needs a checkout of Autonet and `pip install grpcio grpcio-tools cryptography`; docs/programming/sdk.md explains each step.
"""
import hashlib
import os
import sys
from pathlib import Path

import grpc
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

sys.path.insert(0, str(Path(__file__).resolve().parent.parent / "src/main/proto"))
account = grpc.protos("autonet/v1/account.proto")
journal = grpc.protos("autonet/v1/journal.proto")
gateway, service = grpc.protos_and_services("autonet/v1/gateway.proto")

ED25519 = 2  # the signature type of ANS-104
ATN = 10**18  # amounts are whole numbers of the smallest unit
LIFE_MILLIS = 60_000


def load_key(file):
    """The key whose 32 bytes the file holds; a new one if there is no file."""
    if not file.exists():
        with open(os.open(file, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600), "wb") as out:
            out.write(Ed25519PrivateKey.generate().private_bytes_raw())
    return Ed25519PrivateKey.from_private_bytes(file.read_bytes())


def address(key):
    return hashlib.sha256(key.public_key().public_bytes_raw()).digest()


def avro_tags(tags):
    """One Avro block of (name, value), with counts and lengths as zigzag varints."""

    def number(n):
        n, out = n << 1, b""
        while n > 127:
            n, out = n >> 7, out + bytes([n & 127 | 128])
        return out + bytes([n])

    texts = [text.encode() for tag in tags for text in tag]
    return number(len(tags)) + b"".join(number(len(text)) + text for text in texts) + number(0)


def deep_hash(parts):
    def sha384(data):
        return hashlib.sha384(data).digest()

    total = sha384(b"list%d" % len(parts))
    for part in parts:
        total = sha384(total + sha384(sha384(b"blob%d" % len(part)) + sha384(part)))
    return total


def sign(key, network, process, kind, body, nonce, expires):
    """The ANS-104 item that carries a command; its action is the name of the body's message, such as Transfer."""
    tags = [
        ("Data-Protocol", "autonet"),
        ("Variant", "1"),
        ("Kind", kind),
        ("Action", body.DESCRIPTOR.name),
        ("Nonce", str(nonce)),
        ("Expires", str(expires)),
        ("Network", network.hex()),
    ]
    owner, encoded, data = key.public_key().public_bytes_raw(), avro_tags(tags), body.SerializeToString()
    signature = key.sign(deep_hash([b"dataitem", b"1", b"%d" % ED25519, owner, process, b"", encoded, data]))
    counts = len(tags).to_bytes(8, "little") + len(encoded).to_bytes(8, "little")
    # 1 announces the target, 0 that there is no anchor.
    return ED25519.to_bytes(2, "little") + signature + owner + b"\1" + process + b"\0" + counts + encoded + data


def main(key_file, to, amount, server="127.0.0.1:9090"):
    key = load_key(Path(key_file))
    node = service.GatewayServiceStub(grpc.insecure_channel(server))
    network = node.GetNetwork(gateway.GetNetworkRequest())
    mine = node.GetAccount(gateway.GetAccountRequest(owner=address(key)))
    process = mine.head.process
    print(f"address   {address(key).hex()}\nbalance   {int(mine.account.balance) / ATN} ATN")

    nonce = node.GetNonce(gateway.GetNonceRequest(process=process, sender=address(key))).next_nonce
    body = account.AccountCommand.Transfer(to=bytes.fromhex(to), amount=str(int(amount) * ATN))
    expires = network.now_millis + LIFE_MILLIS
    message = sign(key, network.network_id, process.hash, "account", body, nonce, expires)
    receipt = node.Submit(gateway.SubmitRequest(message=message)).receipt
    print(f"receipt   slot {receipt.slot}, message {receipt.message_id.hex()}")

    for answer in node.Watch(gateway.WatchRequest(process=process)):
        entry = journal.Entry.FromString(answer.entry)
        for event in journal.EntryEvents.FromString(entry.events).events:
            fields = getattr(account.AccountEvent, event.name).FromString(event.body)
            print(f"entry {entry.slot:3} {event.name} {getattr(fields, 'amount', '')}")
        if entry.slot == receipt.slot:
            break  # without this line the loop waits for new entries


if __name__ == "__main__":
    if len(sys.argv) not in (4, 5):
        sys.exit("usage: client.py KEY_FILE TO_ADDRESS ATN [HOST:PORT]")
    try:
        main(*sys.argv[1:])
    except grpc.RpcError as refusal:
        sys.exit(f"{refusal.code().name}: {refusal.details()}")
