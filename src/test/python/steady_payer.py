"""Pays until SIGTERM, for RollingUpgradeTest: steady_payer.py HOST:PORT KEY_FILE PAYEE.

Each transfer has another amount. At the end it reads the rounds and the best model of each project.
"""

import signal
import sys
import threading

from autonet import Client, Key, Project, atn

PAUSE_SECONDS = 0.5

gateway, key_file, payee = sys.argv[1:]
stopped = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopped.set())

# The attempts outlast a node's hand-over on a busy machine.
with Client(gateway, Key.load(key_file), attempts=30) as client:
    amount = atn("0.001")
    while not stopped.wait(PAUSE_SECONDS):
        amount += 1
        receipt = client.transfer(payee, amount)
        print("paid", amount, receipt.slot, receipt.entry_hash.hex(), flush=True)
    print("account", client.account_id())
    for project in Project.all(client):
        print("published", sum(1 for summary in project.rounds() if summary.model))
        print("model", project.download_model(project.best_round()).info.id.hex())
