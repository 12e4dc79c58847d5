"""Prints whose each certificate chain is. Usage: verify_chain.py HOST:PORT CHAIN..."""

import sys
from pathlib import Path

from autonet import AutonetError, Client, verify_chain

with Client(sys.argv[1]) as client:
    for file in sys.argv[2:]:
        try:
            verified = verify_chain(client.gateway, Path(file).read_bytes())
            print(f"{verified.id}: {verified.holder}")
        except AutonetError as error:
            print(error)
