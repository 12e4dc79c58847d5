"""Counts the votes of jurors (docs/spec/trial.md, TRIAL-05 and TRIAL-06)."""

from messages import fields, inner, messages, one


def rulings(logs):
    """Of all trials, by the names of their logs."""
    return {name: ruling(log) for name, log in logs.items() if name.startswith('trial-')}


def juries(logs, counted):
    """Those of the proposals, by the names of their logs, that jurors decide about."""
    found = {}
    for name, choice in rulings(logs).items():
        opened = next(messages(logs[name]))
        court = logs['court-' + one(inner(opened.body, 1, 1), 2).hex()]
        # The court has opened it when somebody claimed something, or a proposal had said what it is about.
        cause = next(message for message in messages(court) if message.slot == opened.sent)
        found['proposal-' + cause.sender.hex()] = choice
    return {name: (motion, (1, 0, 0, 0), found.get(name) == 1, None) for name, (motion, *_) in counted.items()
            if 4 in inner(motion, 9, 2)}


def weights(seat):
    """A seat's juror, and what tells its model apart from others."""
    seat = fields(seat)
    return one(seat, 1), one(seat, 6, b'') or one(seat, 2)


def ruling(log):
    """That of the last panel of which more than half agreed, with so many different language models; 0 if none did."""
    opened, *later = messages(log)
    models = one(inner(opened.body, 1, 7), 8, 0)
    reported = inner(opened.body, 1, 10).get(3, [])
    named = reported or inner(opened.body, 1, 11).get(1, [])
    found, seats, votes = 0, {}, {}
    for message in later:
        if message.action == 'Summon':
            seats, votes = dict(map(weights, message.body.get(2, []))), {}
        elif message.action == 'Appeal' and reported:
            found = 0
        elif message.action == 'Reveal':
            if message.sender in named and message.sender not in seats:
                seats, votes, models = dict.fromkeys(named), {}, 0
            choice = votes[message.sender] = one(message.body, 1, 0)
            agreed = [seats[juror] for juror, vote in votes.items() if vote == choice]
            if choice and 2 * len(agreed) > len(seats) and len(set(agreed)) >= models:
                found = 0 if reported and message.sender not in named and choice != 1 else choice
    return found
