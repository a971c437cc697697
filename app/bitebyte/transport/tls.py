"""TLS from files: mutual between peers, and that of the site."""

import ssl
from dataclasses import dataclass
from pathlib import Path

from cryptography import x509


class TlsConfigError(Exception):
    """A certificate, key or CA file is missing, unreadable or does not fit the others."""


@dataclass(frozen=True)
class PeerTls:
    """The files of a member. The certificate names the member (`node-1`) as a DNS SAN.

    Both sides demand a certificate of the same CA, TLS 1.3 only, and check that the name in
    it is the name that the other side claims.
    """

    ca_file: Path
    certificate_file: Path
    key_file: Path

    @property
    def told_apart_by(self) -> tuple[Path, ...]:
        """The files that differ when new ones lie there. Not the key: nobody needs it twice in
        memory."""
        return self.ca_file, self.certificate_file

    def client_context(self) -> ssl.SSLContext:
        """For dialling; checks that the peer's certificate holds the name that we dial."""
        context = self._load(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = True
        return context

    def server_context(self) -> ssl.SSLContext:
        """For accepting; the name is checked against the peer's Hello."""
        return self._load(ssl.PROTOCOL_TLS_SERVER)

    def _load(self, protocol: int) -> ssl.SSLContext:
        context = ssl.SSLContext(protocol)
        context.minimum_version = ssl.TLSVersion.TLSv1_3
        context.verify_mode = ssl.CERT_REQUIRED
        # The CA may be an intermediate one. Its root is not trusted: that signs for others, too.
        context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
        try:
            context.load_verify_locations(cafile=self.ca_file)
            context.load_cert_chain(self.certificate_file, self.key_file)
        except (OSError, ssl.SSLError) as error:
            raise TlsConfigError(
                f"the TLS files cannot be used (ca {self.ca_file}, certificate "
                f"{self.certificate_file}, key {self.key_file}): {error}"
            ) from error
        return context


@dataclass(frozen=True)
class SiteTls:
    """The files of a site: what browsers are shown, with the intermediate certificates behind it.

    Anybody may connect, with TLS 1.2 at least: phones that are ten years old have that.
    """

    certificate_file: Path
    key_file: Path

    @property
    def told_apart_by(self) -> tuple[Path, ...]:
        """As of a peer's."""
        return (self.certificate_file,)

    def server_context(self) -> ssl.SSLContext:
        """For accepting."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.minimum_version = ssl.TLSVersion.TLSv1_2
        context.set_ciphers("ECDHE+AESGCM:ECDHE+CHACHA20")  # of 1.2; Python's own include CBC
        context.set_alpn_protocols(["http/1.1"])
        try:
            # Without a passphrase at hand OpenSSL would ask for one in the terminal, and wait.
            context.load_cert_chain(self.certificate_file, self.key_file, password="")
        except (OSError, ssl.SSLError) as error:
            raise TlsConfigError(
                f"the site's certificate {self.certificate_file} cannot be used with the key "
                f"{self.key_file}: {error}. They must be a matching PEM pair, and the key must "
                "have no passphrase"
            ) from error
        return context


def expiry_of(certificate_file: Path) -> float:
    """When the certificate ends, in seconds since 1970. Raises TlsConfigError."""
    try:
        certificate = x509.load_pem_x509_certificate(certificate_file.read_bytes())
    except (OSError, ValueError) as error:
        raise TlsConfigError(f"{certificate_file} holds no certificate: {error}") from error
    return certificate.not_valid_after_utc.timestamp()


def certificate_names(ssl_object: ssl.SSLObject | ssl.SSLSocket) -> frozenset[str]:
    """The DNS names in the certificate that the other side has proven to own."""
    certificate = ssl_object.getpeercert() or {}
    names = certificate.get("subjectAltName", ())
    return frozenset(str(value) for kind, value in names if kind == "DNS")  # pyright: ignore
