"""The two sockets of a sandboxed workload (docs/network/cloud.md), with the standard library only."""

import json
import logging
import socket
from collections.abc import Callable
from email.message import Message
from http import HTTPStatus
from http.client import parse_headers
from io import BufferedReader

logger = logging.getLogger(__name__)

Handler = Callable[[str, Message, bytes], object]


def read_lazy(path: str, offset: int, length: int) -> bytes:
    """Reads a verified range of a lazy file; shorter only at the file's end."""
    data = bytearray()
    with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as answers:
        connection.connect("/run/autonet/files.sock")
        while len(data) < length:
            connection.sendall(f"{offset + len(data)} {length - len(data)} {path}\n".encode())
            status, _, rest = answers.readline().decode().strip().partition(" ")
            if status != "OK":
                raise OSError(rest)
            count = int(rest.split()[0])
            if count == 0:
                break
            data += answers.read(count)
    return bytes(data)


def respond(request: BufferedReader, handler: Handler) -> tuple[HTTPStatus, str]:
    """Reads one request. A handler's ValueError becomes status 400, and no request ends the server."""
    try:
        _, path, _ = request.readline().decode().split()
        headers = parse_headers(request)
        body = request.read(int(headers["Content-Length"]))
        return HTTPStatus.OK, json.dumps("ok" if path == "/health" else handler(path, headers, body), allow_nan=False)
    except ValueError as error:
        return HTTPStatus.BAD_REQUEST, json.dumps({"error": str(error)})
    except Exception:
        logger.exception("the handler failed")
        return HTTPStatus.INTERNAL_SERVER_ERROR, json.dumps({"error": "see cloud logs"})


def serve(handler: Handler) -> None:
    """Answers requests one at a time with handler(path, headers, body) as JSON. Several threads may call it."""
    while True:
        with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as request:
            connection.connect("/run/autonet/requests.sock")
            status, body = respond(request, handler)
            head = f"HTTP/1.0 {status.value} {status.phrase}\r\nContent-Type: application/json\r\n\r\n"
            try:
                connection.sendall((head + body).encode())
            except ConnectionError:
                print("the provider dropped a late or oversized answer", flush=True)
