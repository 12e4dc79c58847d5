"""Counts the votes in exports again without any code of Autonet: each argument is the folder of one. Prints for each proposal its
id, the winner, the weight for it, against it and abstained (docs/spec/charter.md, CHARTER-07), and whether it was adopted; for each
trial its id and the ruling. Fails if a vote weighs other than the roll says (docs/spec/proposal.md, VOTE-02)."""

import sys
from collections import Counter
from pathlib import Path

from approvals import approvals
from messages import fields, inner, listed, messages, one
from trials import juries, rulings


class Ballots:
    """The weight of equal rankings, and whose it is."""
    def __init__(self):
        self.piles, self.rankings, self.weights, self.own, self.given = Counter(), {}, Counter(), Counter(), {}

    def weigh(self, member, more):
        self.weights[member] += more
        self.piles[self.rankings[member]] += more

    def give(self, member, weight, to=None):
        """To whoever votes for a member; to nobody when it votes itself."""
        if member in self.given:
            before, lost = self.given.pop(member)
            self.weigh(before, -lost)
        if to:
            self.given[member] = to, weight
            self.weigh(to, weight)

    def exclude(self, member):
        """VOTE-16: its ballot goes, with all weight that it gave or was given."""
        for giver in [member] + [giver for giver, (to, _) in self.given.items() if to == member]:
            self.give(giver, 0)
        if member in self.rankings:
            self.weigh(member, -self.own.pop(member))
            del self.rankings[member]

    def cast(self, member, weight, ranking):
        self.give(member, 0)
        carried = self.weights[member] - self.own[member]
        if member in self.rankings:
            self.weigh(member, -self.weights[member])
        self.rankings[member], self.own[member] = ranking, weight
        self.weigh(member, weight + carried)


def count(piles, alternatives):
    left = list(range(1, alternatives + 1))
    while len(left) > 1:
        first = {choice: 0 for choice in left}
        for ranking, weight in piles.items():
            best = next((choice for choice in ranking if choice in first), None)
            if best:
                first[best] += weight
        left.remove(min(left, key=lambda choice: (first[choice], -choice)))
    sums = {'for': 0, 'against': 0, 'abstained': 0}
    for ranking, weight in piles.items():
        ahead = ranking[:ranking.index(0)] if 0 in ranking else ranking
        sums['abstained' if not ranking else 'for' if left[0] in ahead else 'against'] += weight
    return left[0], *sums.values()


def adopts(rule, whole, support, against):
    """CHARTER-03, and CHARTER-04 for signatures."""
    if 2 in rule:
        return support >= one(inner(rule, 2), 1)
    vote = inner(rule, 1)
    return 0 < support * 10**6 >= one(vote, 4) * whole and support * 10**6 >= one(vote, 5) * (support + against)


def way(delegations, topic, opened):
    """To whom a member has delegated its vote on a topic, if that held when the proposal was put (CHARTER-05)."""
    return next((delegations[key] for key in (topic, '') if one(delegations.get(key, {}), 3, 0) > opened), {})


def recount(log):
    """What is proposed, what the votes come to, and how its organisation says that it ended: in which entry, and if it failed."""
    ballots, lead, since, ended, settled = Ballots(), 0, 0, 0, None
    for _, time, sender, action, body, sent in messages(log):
        if action == 'Open':
            motion = inner(body, 1)
            topic, opened, roll = one(motion, 7).decode(), one(motion, 11), inner(motion, 10)
            rule, result = inner(motion, 9, 2), (1, 0, 0, 0)
        elif action == 'Vote':
            member, weight, delegations = listed(inner(body, 2), one(roll, 1))
            # Whoever shows the row of somebody who has named it votes for others, and weighs nothing itself.
            assert sender in (member, one(way(delegations, topic, opened), 1)), 'somebody voted for another'
            ballots.cast(sender, weight if member == sender else 0, tuple(one(body, 1)))
        elif action == 'Represent':
            for chain in map(fields, body[1]):
                rows = [listed(fields(row), one(roll, 1)) for row in chain[1]]
                member, weight, _ = rows[0]
                for _, _, delegations in rows:
                    on = way(delegations, topic, opened)
                    weight = weight * one(on, 2) // 10**6
                    if one(on, 1) in ballots.rankings:
                        break
                if member not in ballots.rankings:
                    ballots.give(member, weight, one(on, 1))
        elif action == 'Exclude':
            ballots.exclude(one(body, 1))
        elif action == 'Tick':
            ended = time
        elif action == 'Settle':
            settled = sent, 1 in body
        if action in ('Vote', 'Represent') or action == 'Exclude' and ballots.piles:
            result = count(ballots.piles, len(motion[8]))
            now = result[0] if adopts(rule, int(one(roll, 2)), *result[1:3]) else 0
            lead, since = (lead, since) if now == lead else (now, time)
    # VOTE-07, VOTE-08
    steady = 2 in rule or ended - since >= one(inner(rule, 1), 3, 0) or sum(ballots.own.values()) == int(one(roll, 2))
    return motion, result, lead > 0 and steady, settled


for folder in sys.argv[1:]:
    logs = {path.name: path.read_bytes() for path in sorted((Path(folder) / 'log').iterdir())}
    counted = {name: recount(log) for name, log in logs.items() if name.startswith('proposal-')}
    counted |= approvals(logs, counted) | juries(logs, counted)
    for name, (_, result, adopted, _) in counted.items():
        print(name[9:], *result, 'yes' if adopted else 'no')
    for name, ruling in rulings(logs).items():
        print(name[6:], ruling)
