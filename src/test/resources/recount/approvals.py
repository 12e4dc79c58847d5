"""Counts what members of an organisation approve at any time (docs/spec/dao.md, DAO-09)."""

from collections import Counter
from math import isqrt

from messages import fields, inner, messages, numbers, one


def approvals(logs, counted):
    """Those of the proposals, by the names of their logs, that members of their organisation approve or not."""
    found = {}
    for dao in {one(inner(motion, 1), 2) for motion, *_ in counted.values() if 3 in inner(motion, 9, 2)}:
        own = {one(motion, 2): name for name, (motion, *_) in counted.items() if one(inner(motion, 1), 2) == dao}
        told = {settled[0]: (one(motion, 2), settled[1]) for motion, _, _, settled in counted.values()
                if settled and one(inner(motion, 1), 2) == dao}
        support = approved(logs['dao-' + dao.hex()], {number: counted[name][0] for number, name in own.items()}, told)
        for number, name in own.items():
            found[name] = counted[name][0], (1, support.get(number, 0), 0, 0), number in support, None
    return found


def approved(log, motions, told):
    """Proposals that led for the charter's delay, by number, with the weight of those who approved each when that was done.

    told: by the place in the log, which proposal was told there how it ended, and whether its measures failed."""
    locks, slates, past, found = {}, {}, set(), {}
    lead = since = 0
    people = 4 in inner(motions[1], 9, 1)  # The square root of what they lock counts.
    for slot, time, sender, action, body, _ in messages(log):
        gone = []
        if action == 'Join':
            lock = inner(body, 1)
            units = int(one(lock, 5))
            locks[one(lock, 1)] = isqrt(units) if people else units, one(lock, 6)
        elif action == 'Approve':
            slates[sender] = numbers(one(body, 1))
        elif action in ('Leave', 'Strike', 'EndKey'):
            gone = [one(body, 1) or sender]
        elif action == 'Conclude':
            past.add(one(body, 1))
        elif action == 'Tick':
            gone = [member for member, (_, until) in locks.items() if until <= time]
        for member in gone:
            locks.pop(member, None)
            slates.pop(member, None)
        sums, whole = Counter(), sum(weight for weight, _ in locks.values())
        for member, chosen in slates.items():
            for choice in chosen:
                sums[choice] += locks[member][0]

        def can(choice):
            return choice == 0 or choice not in past and 0 < sums[choice] * 10**6 >= whole * one(
                inner(motions[choice], 9, 2, 3), 2)

        def most(first):
            return max([first] + [choice for choice in sorted(sums) if can(choice)], key=lambda choice: sums[choice])

        before, lead = lead, most(lead if lead in past or can(lead) else 0)
        since = since if lead == before else time
        if action == 'Tick' and lead and lead not in past and since + delay(motions[lead]) <= time:
            past.add(lead)
            found[lead] = 0
        ended, failed = told.get(slot, (0, False))
        if ended in found:
            found[ended] = sums[ended]
        if failed and ended == lead:
            lead, since = most(0), time
    return found


def delay(motion):
    """How long it must lead: longer if it changes the organisation itself."""
    charter = inner(motion, 9)
    measures = [fields(measure) for each in map(fields, motion[8]) for measure in each.get(2, [])]
    changes = any(kind in measure for measure in measures for kind in (3, 4, 5, 6))
    return max(one(charter, 3, 0), one(charter, 4, 0) if changes else 0)
