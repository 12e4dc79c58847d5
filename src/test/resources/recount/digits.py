"""Checks what the organisations of the demo have solved together, without any code of Autonet:

    python3 src/test/resources/recount/digits.py src/main/resources/data/optdigits-1797.u8.gz EXPORT

Takes for each part what most teams have answered, and adds the parts up. Prints how many of the other images the sums of each part
tell apart, and how many those of all parts. Fails unless these are the best."""

import gzip
import re
import sys
from collections import Counter
from pathlib import Path

from messages import fields, inner, messages, numbers, one

DIGITS, PIXELS = 10, 64

def images(path):
    """The pixels of each, and which digit it is (docs/models/data.md)."""
    data = gzip.decompress(Path(path).read_bytes())
    return [data[at:at + PIXELS + 1] for at in range(10, len(data), PIXELS + 1)]

def accuracy(sums, others):
    """How many images are nearest to the mean of their own digit. The last number of a digit says of how many images it is the sum."""
    rows = [sums[at:at + PIXELS + 1] for at in range(0, len(sums), PIXELS + 1)]
    means = [[pixel / max(1, row[PIXELS]) for pixel in row[:PIXELS]] for row in rows]

    def nearest(image):
        return min(range(DIGITS), key=lambda digit: sum((a - b) ** 2 for a, b in zip(means[digit], image)))

    return sum(nearest(image) == image[PIXELS] for image in others) / len(others)

def solved(log, known):
    """How good the sums of each part are, and those of all."""
    posed, *later = messages(log)
    plan = inner(posed.body, 2)
    titles = [one(fields(piece), 1).decode() for piece in plan[3]]
    others = known[max(int(last) for title in titles for last in re.findall(r'\d+', title)):]
    given = Counter(tuple(numbers(one(inner(told.body, 1), 1))) for told in later if told.action == 'Reveal')
    parts = [answer for answer, teams in given.items() if 2 * teams > one(inner(plan, 5), 1)]
    assert len(parts) == len(titles), 'most teams do not agree on each part'
    return [accuracy(part, others) for part in parts], accuracy([sum(column) for column in zip(*parts)], others)

data, export = sys.argv[1:]
for path in sorted((Path(export) / 'log').glob('problem-*')):
    alone, together = solved(path.read_bytes(), images(data))
    print('parts', *(f'{part:.1%}' for part in alone), 'together', f'{together:.1%}')
    assert together > max(alone), 'one part alone is as good'
