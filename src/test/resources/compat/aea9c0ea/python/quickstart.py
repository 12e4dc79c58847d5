"""Follows a project that trains on examples/penguins.csv, downloads its model and buys a prediction."""

import sys

from autonet import Client, Key, Project, Tab, atn, format_atn

if len(sys.argv) != 5:
    sys.exit("usage: quickstart.py HOST:PORT KEY_FILE PROJECT MARKET")
gateway, key_file, project_id, market_id = sys.argv[1:]

penguin = {
    "island": "Torgersen",
    "bill_length_mm": 39.1,
    "bill_depth_mm": 18.7,
    "flipper_length_mm": 181,
    "body_mass_g": 3750,
    "sex": "male",
    "year": 2007,
}

with Client(gateway, Key.load(key_file)) as client:
    print("balance", format_atn(client.balance()), "ATN")

    project = Project(client, project_id)
    for summary in project.rounds():
        print("round", summary.round, summary.model.hex() or "failed")
    print("parameters", len(project.download_model().parameters))

    with Tab.open(client, market_id, budget=atn("1")) as tab:
        answer = tab.ask({"rows": [penguin]})
        print(answer.output["predictions"][0]["label"], "for", format_atn(answer.cost), "ATN, request", answer.request)
