"""Verifies the certificate chains of Auto IDs (AUTOID-09 in docs/spec/autoid.md)."""

import re
from dataclasses import dataclass

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey
from cryptography.hazmat.primitives.hashes import SHA256

from .errors import AutonetError
from .gateway import Gateway
from .ids import sha256
from .v1.autoid_pb2 import AutoidState, HolderKind, IdRow
from .v1.gateway_pb2 import GetProofRequest, GetProofResponse
from .v1.state_proof_pb2 import StateProof

MAX_DEPTH = 4
MAX_BYTES = 1 << 20
SPIFFE = re.compile(r"spiffe://([0-9a-f]{64})/([0-9a-f]{64}(?:/.*)?)")


@dataclass(frozen=True)
class VerifiedId:
    """`holder`, such as "agent buyer, for organisation acme", is only the issuers' word: compare `id`."""

    id: str
    holder: str
    address: str


def verify_chain(gateway: Gateway, chain: bytes) -> VerifiedId:
    """Checks a PEM chain or one DER certificate against the gateway's log, which also supplies missing issuers."""
    try:
        return _verify(gateway, _parse(chain))
    except (
        ValueError,
        TypeError,
        InvalidSignature,
        UnsupportedAlgorithm,
        x509.ExtensionNotFound,
        x509.DuplicateExtension,
        x509.UnsupportedGeneralNameType,
    ) as error:
        raise _refused("CHAIN_INVALID", "a certificate has an invalid signature, key or extension") from error


def _verify(gateway: Gateway, chain: list[x509.Certificate]) -> VerifiedId:
    network, now = gateway.network.network_id.hex(), gateway.now_millis()
    chain = _without_own_leaf(chain, network, now)
    holder = _check_structure(chain, network)
    tree, *labels = holder.split("/")
    rows = [_row(gateway, tree, "/".join(["", *labels[:depth]])) for depth in range(len(labels) + 1)]
    _check_status(rows, now)
    rows.reverse()
    for row in rows[len(chain) :]:
        if not row.credential.certificate:
            raise _refused("NOT_IN_LOG", f"the key of {row.label} has no certificate")
        chain.append(_parse(row.credential.certificate)[0])
    _check_structure(chain, network)
    for certificate, issuer, row in zip(chain, [*chain[1:], chain[-1]], rows, strict=True):
        if now > certificate.not_valid_after_utc.timestamp() * 1000:
            raise _refused("EXPIRED", f"the certificate of {row.label} has expired")
        key = Ed25519PublicKey.from_public_bytes(row.credential.key)
        if certificate.fingerprint(SHA256()) not in row.credential.accepted or certificate.public_key() != key:
            raise _refused("NOT_IN_LOG", f"the certificate of {row.label} is not recorded for its current key")
        if now < certificate.not_valid_before_utc.timestamp() * 1000:
            raise _refused("CHAIN_INVALID", f"the certificate of {row.label} is not valid yet")
        certificate.verify_directly_issued_by(issuer)
    names = [f"{HolderKind.Name(row.kind).removeprefix('HOLDER_KIND_').lower()} {row.label}" for row in rows]
    return VerifiedId(holder, ", for ".join(names), sha256(rows[0].credential.key).hex())


def _parse(content: bytes) -> list[x509.Certificate]:
    if len(content) > MAX_BYTES:
        raise _refused("TOO_LARGE", "the chain is larger than 1 MiB")
    # PEM is ASCII, so without its zero bytes UTF-16 reads the same.
    blocks = re.findall(rb"-----BEGIN CERTIFICATE-----[^-]*(?:-----END CERTIFICATE-----)?", content.replace(b"\0", b""))
    if len(blocks) > MAX_DEPTH:
        raise _refused("CHAIN_TOO_DEEP", f"the chain has more than {MAX_DEPTH} certificates")
    try:
        return [x509.load_pem_x509_certificate(block) for block in blocks] or [x509.load_der_x509_certificate(content)]
    except (ValueError, x509.InvalidVersion) as error:
        raise _refused("CHAIN_UNREADABLE", "there is no certificate, or a damaged or truncated one") from error


def _id_of(certificate: x509.Certificate, network: str) -> str:
    names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    uris = names.get_values_for_type(x509.UniformResourceIdentifier)
    match = SPIFFE.fullmatch(uris[0]) if len(uris) == 1 else None
    if not match:
        raise _refused("CHAIN_INVALID", "a certificate lacks the SPIFFE URI of an Auto ID")
    if match[1] != network:
        raise _refused("WRONG_NETWORK", f"the chain is from network {match[1]}")
    return f"autoid:{match[2]}"


def _is_ca(certificate: x509.Certificate) -> bool:
    return certificate.extensions.get_extension_for_class(x509.BasicConstraints).value.ca


def _without_own_leaf(chain: list[x509.Certificate], network: str, now: int) -> list[x509.Certificate]:
    """Checks and removes the leaf that an issuer signs for its own key."""
    if len(chain) == 1:
        return chain
    leaf, own = chain[:2]
    if _id_of(leaf, network) != _id_of(own, network) or _is_ca(leaf) or not _is_ca(own):
        return chain
    if leaf.public_key() != own.public_key():
        raise _refused("NOT_IN_LOG", "the leaf does not have its id's key")
    if now > leaf.not_valid_after_utc.timestamp() * 1000:
        raise _refused("EXPIRED", "the leaf has expired")
    if now < leaf.not_valid_before_utc.timestamp() * 1000:
        raise _refused("CHAIN_INVALID", "the leaf is not valid yet")
    leaf.verify_directly_issued_by(own)
    return chain[1:]


def _check_structure(chain: list[x509.Certificate], network: str) -> str:
    ids = [_id_of(certificate, network) for certificate in chain]
    for index in range(1, len(chain)):
        if ids[index] != ids[index - 1].rpartition("/")[0]:
            raise _refused("CHAIN_OUT_OF_ORDER", "a certificate is not followed by its parent's")
        if not _is_ca(chain[index]):
            raise _refused("ISSUED_BY_LEAF", "an issuer may not issue certificates")
    return ids[0]


def _row(gateway: Gateway, tree: str, path: str) -> IdRow:
    request = GetProofRequest(process=gateway.parse_process(tree), table="domain.rows", key=sha256(path.encode()))
    try:
        found = StateProof.FromString(gateway.call(request, GetProofResponse).proof).asked.found
        if found.key == request.key:
            return AutoidState.RowsPair.FromString(found.row).value
    except AutonetError as error:
        if error.code != "NO_SUCH_PROCESS":
            raise
    raise _refused("NOT_IN_LOG", "the id was never issued")


def _check_status(rows: list[IdRow], now: int) -> None:
    if any(row.revoked_by for row in rows):
        raise _refused("REVOKED", "the id or an ancestor is revoked")
    recovered = 0
    for row in rows:
        if row.credential.slot <= recovered:
            raise _refused("SUSPENDED", f"{row.label} awaits renewal by its issuer")
        recovered = max(recovered, row.recovered_slot)
    if any(now >= row.credential.until_millis for row in rows):
        raise _refused("EXPIRED", "the id or an ancestor has expired")


def _refused(code: str, cause: str) -> AutonetError:
    return AutonetError(code, f"{cause}; ask the holder for a current chain")
