"""Opens gRPC channels through the environment's proxy, with the machine's CAs (docs/install.md)."""

import base64
import os
import re
import ssl
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException
from ipaddress import ip_address, ip_network
from pathlib import Path
from urllib.parse import unquote_to_bytes

import grpc

from .errors import AutonetError

Options = list[tuple[str, int | str]]

HOST_PORT = r"(?P<host>\[[0-9a-fA-F:.]+\]|[\w.-]+)(?::(?P<port>\d+))?"
TARGET = rf"(?i)(?P<https>https://)?{HOST_PORT}/?"
PROXY = rf"(?i)(?:http://|(?!\w+://))(?:(?P<login>.*)@)?{HOST_PORT}/*"
TUNNEL_TIMEOUT_SECONDS = 10
LOOPBACK = "localhost,127.0.0.0/8,::1,0.0.0.0,::"


def _variable(name: str) -> str:
    return (os.environ.get(name.lower(), "").strip() or os.environ.get(name, "").strip()).strip('"')


def _proxy_variable() -> tuple[str, str]:
    """The name and the value of the variable that applies to gateways."""
    if value := _variable("HTTPS_PROXY"):
        return "HTTPS_PROXY", value
    return "ALL_PROXY", _variable("ALL_PROXY")


def _covers(entry: str, host: str) -> bool:
    try:
        address = ip_address(host)
    except ValueError:
        return f".{host.rstrip('.')}".endswith("." + entry.removeprefix("*.").strip("."))
    with suppress(ValueError):
        return address in ip_network(entry.strip("[]"), strict=False)
    return False


def is_exempt(host: str, port: str) -> bool:
    """Whether the host is loopback or in NO_PROXY."""
    entries = re.split(r"[,;\s]+", f"{LOOPBACK},{_variable('NO_PROXY')}".lower())
    return any(entry == "*" or _covers(entry.removesuffix(f":{port}"), host.lower().strip("[]")) for entry in entries)


def is_local(address: str) -> bool:
    """Whether a gateway's address is on this machine, as that of `network proxy` is."""
    if address.startswith(("unix:", "unix-abstract:")):
        return True
    target = re.fullmatch(TARGET, address)
    return bool(target and any(_covers(entry, target["host"].lower().strip("[]")) for entry in LOOPBACK.split(",")))


def _proxy_options(host: str, port: str) -> Options:
    """By itself gRPC ignores upper-case variables, proxies loopback, and logs a login that it cannot parse."""
    if is_exempt(host, port):
        return [("grpc.enable_http_proxy", 0)]
    name, value = _proxy_variable()
    if not value or "grpc_proxy" in os.environ:
        return []
    proxy = re.fullmatch(PROXY, value)
    if not proxy:
        remedy = "write http://[USER:PASSWORD@]HOST:PORT, or add the host to NO_PROXY"
        raise AutonetError("PROXY_INVALID", f"{name} is not an HTTP proxy; {remedy}")
    return [("grpc.http_proxy", f"http://{proxy['host']}:{proxy['port'] or 80}")]


def _asks_for_basic(proxy: str, target: str) -> bool:
    """gRPC does not report the proxy's challenge, so this requests a tunnel itself. No scheme means Basic."""
    with suppress(OSError, HTTPException), closing(HTTPConnection(proxy, timeout=TUNNEL_TIMEOUT_SECONDS)) as connection:
        connection.request("CONNECT", target, headers={"Host": target})
        with connection.getresponse() as response:
            offered = re.sub(r'"(?:[^"\\]|\\.)*"', "", response.getheader("Proxy-Authenticate") or "Basic")
            return response.status == 407 and bool(re.search(r"(?i)(^|,)\s*basic(\s|,|$)", offered))
    return False


def requested_login(address: str) -> Options:
    """The options that send the login in HTTPS_PROXY; empty unless that proxy asks for Basic authentication."""
    target, proxy = re.fullmatch(TARGET, address), re.fullmatch(PROXY, _proxy_variable()[1])
    if not target or not proxy or not proxy["login"] or "grpc_proxy" in os.environ:
        return []
    host, port, login = target["host"], target["port"] or "443", proxy["login"]
    if is_exempt(host, port) or not _asks_for_basic(f"{proxy['host']}:{proxy['port'] or 80}", f"{host}:{port}"):
        return []
    encoded = base64.b64encode(unquote_to_bytes(login if ":" in login else login + ":")).decode()
    return [("grpc.http_connect_headers", f"Proxy-Authorization: Basic {encoded}")]


def _machine_cas() -> bytes:
    """gRPC's own roots, the system's, and those that the variables name. A missing file adds none."""
    found = [ssl.DER_cert_to_PEM_cert(der).encode() for der in ssl.create_default_context().get_ca_certs(True)]
    for name in (
        str(Path(grpc.__file__).parent / "_cython/_credentials/roots.pem"),
        ssl.get_default_verify_paths().openssl_cafile,
        *map(_variable, ("SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE")),
    ):
        with suppress(OSError):
            text = Path(name).expanduser().read_bytes().replace(b"\0", b"")
            found += re.findall(rb"-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----", text)
    return b"\n".join(found) + b"\n"


def open_channel(address: str, credentials: grpc.ChannelCredentials | None, options: Options) -> grpc.Channel:
    """Takes HOST:PORT, https://HOST[:PORT], or any other target of gRPC."""
    if target := re.fullmatch(TARGET, address):
        host, port = target["host"], target["port"] or "443"
        address, options = f"{host}:{port}", options + _proxy_options(host, port)
        if target["https"] and not credentials:
            credentials = grpc.ssl_channel_credentials(_machine_cas())
    elif re.match(r"(?i)https?://", address):
        raise AutonetError("ADDRESS_INVALID", "this URL is not a gateway's address; write HOST:PORT or https://HOST")
    if credentials:
        return grpc.secure_channel(address, credentials, options)
    return grpc.insecure_channel(address, options)


def proxy_error(text: str) -> AutonetError | None:
    """The final refusal of a proxy, which gRPC reports only as text."""
    if refusal := re.search(r"HTTP proxy returned response code (40[0-7])", text):
        login = "check the login in HTTPS_PROXY (Basic only)"
        remedy = login if refusal[1] == "407" else "have the host allowed, or set NO_PROXY"
        return AutonetError("PROXY_REFUSED", f"the proxy refused the connection (HTTP {refusal[1]}); {remedy}")
    if "http2 header with status: 413" in text:
        return AutonetError(
            "UPLOAD_TOO_LARGE",
            "the upload exceeds a proxy's size limit (HTTP 413); have client_max_body_size set to 0 in nginx",
        )
    return None
