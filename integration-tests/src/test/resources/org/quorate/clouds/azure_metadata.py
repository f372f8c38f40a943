"""A mock of Azure's metadata service on loopback: azure_metadata.py PORT FOLDER

FOLDER/event holds the one event, if there is any. Without FOLDER every request fails.
"""
import json
import socket
import sys
import zlib
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

FOLDER = Path(sys.argv[2])


def events() -> list[dict]:
    try:
        event = json.loads((FOLDER / "event").read_text())
    except FileNotFoundError:
        return []
    if (FOLDER / ("approved-" + event["EventId"])).exists():
        event.update(EventStatus="Started", NotBefore="")
    return [event]


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        if self.is_refused():
            return
        if self.path.startswith("/metadata/instance?"):
            self.answer({"compute": {"name": "vm-" + socket.gethostname()}})
        else:
            known = events()
            self.answer({"DocumentIncarnation": zlib.crc32(repr(known).encode()), "Events": known})

    def do_POST(self) -> None:
        if self.is_refused():
            return
        for request in json.loads(self.rfile.read(int(self.headers["Content-Length"])))["StartRequests"]:
            (FOLDER / ("approved-" + request["EventId"])).touch()
        self.answer({})

    def is_refused(self) -> bool:
        known = ("/metadata/instance?api-version=", "/metadata/scheduledevents?api-version=")
        if not FOLDER.exists():
            self.send_error(410)
        elif self.headers["Metadata"] != "true" or not self.path.startswith(known):
            self.send_error(400)
        else:
            return False
        return True

    def answer(self, document: dict) -> None:
        body = json.dumps(document).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
