"""Runs aiosmtpd on a free loopback port and rejects every mail with an RFC 5322 defect.

Prints the port, then one line of JSON for each accepted mail. Exits when its input closes.
"""
import asyncio
import email
import email.policy
import json
import sys

from aiosmtpd.smtp import SMTP, AuthResult


def defects(raw, mail, utf8):
    if not utf8 and not raw.isascii():
        yield "8-bit data without SMTPUTF8"
    if any(b"\r" in line or b"\n" in line for line in raw.split(b"\r\n")):
        yield "bare CR or LF"
    for name in ("From", "Date", "Message-Id"):
        if len(mail.get_all(name, [])) != 1:
            yield "expected one " + name
    if len(mail["From"].addresses) > 1 and "Sender" not in mail:
        yield "several authors without Sender"
    for part in mail.walk():
        yield from part.defects
        for name, value in part.items():
            for defect in value.defects:
                if not (utf8 and isinstance(defect, email.errors.NonASCIILocalPartDefect)):
                    yield f"{name}: {defect!r}"


class Handler:
    def __init__(self):
        self.greylisted = set()

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("gone"):
            return "550 unknown user"
        if address.startswith("grey") and address not in self.greylisted:
            self.greylisted.add(address)
            return "451 greylisted"
        envelope.rcpt_tos.append(address)
        return "250 ok"

    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_string(envelope.content.decode(), policy=email.policy.SMTPUTF8)
        found = list(defects(envelope.content, mail, envelope.smtp_utf8))
        if found:
            return "554 " + ascii(found)
        if "X-Small-Mailbox" in mail and len(envelope.content) > 5000:
            return "552 message too large"
        seen = dict(mail.items(), recipients=envelope.rcpt_tos, utf8=envelope.smtp_utf8)
        print(json.dumps(dict(seen, body=mail.get_body().get_content()[:10000])), flush=True)
        return "250 queued"


def authenticate(server, session, envelope, mechanism, data):
    return AuthResult(success=(data.login, data.password) == (b"me", b"hunter2"), handled=False)


async def main():
    loop, handler = asyncio.get_running_loop(), Handler()
    options = dict(hostname="test", data_size_limit=200_000, enable_SMTPUTF8=sys.argv[1] == "true")
    options.update(authenticator=authenticate, auth_require_tls=False, auth_exclude_mechanism=["PLAIN"])
    server = await loop.create_server(lambda: SMTP(handler, **options), "127.0.0.1", 0)
    print(server.sockets[0].getsockname()[1], flush=True)
    await loop.run_in_executor(None, sys.stdin.read)


asyncio.run(main())
