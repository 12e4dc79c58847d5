"""Keccak-256, which Ethereum's signatures use. hashlib's SHA-3 (FIPS 202) differs in its padding."""

RATE = 136
ROUNDS = 24


def keccak256(data: bytes) -> bytes:
    padded = bytearray(data + b"\x01" + bytes(-(len(data) + 1) % RATE))
    padded[-1] |= 0x80
    lanes = [0] * 25
    for start in range(0, len(padded), RATE):
        for i in range(RATE // 8):
            lanes[i] ^= int.from_bytes(padded[start + 8 * i : start + 8 * i + 8], "little")
        lanes = _permute(lanes)
    return b"".join(lane.to_bytes(8, "little") for lane in lanes[:4])


def _rotate(lane: int, bits: int) -> int:
    return (lane << bits | lane >> (64 - bits)) % 2**64


def _permute(lanes: list[int]) -> list[int]:
    lfsr = 1
    for _ in range(ROUNDS):
        parity = [lanes[x] ^ lanes[x + 5] ^ lanes[x + 10] ^ lanes[x + 15] ^ lanes[x + 20] for x in range(5)]
        lanes = [lane ^ parity[(i - 1) % 5] ^ _rotate(parity[(i + 1) % 5], 1) for i, lane in enumerate(lanes)]
        x, y, moved = 1, 0, lanes[1]
        for step in range(1, 25):
            x, y = y, (2 * x + 3 * y) % 5
            moved, lanes[x + 5 * y] = lanes[x + 5 * y], _rotate(moved, step * (step + 1) // 2 % 64)
        rows = [lanes[start : start + 5] for start in range(0, 25, 5)]
        lanes = [row[x] ^ (~row[(x + 1) % 5] & row[(x + 2) % 5]) for row in rows for x in range(5)]
        for bit in range(7):
            lanes[0] ^= (lfsr & 1) << (2**bit - 1)
            lfsr = (lfsr << 1 ^ (lfsr >> 7) * 0x71) % 256
    return lanes
