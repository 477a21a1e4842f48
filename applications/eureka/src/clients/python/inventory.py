"""A service that knows Eureka and nothing of Gossip. Arguments: Eureka's URLs, the port, and the seconds of a lease."""

import itertools
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from socketserver import ThreadingMixIn
from urllib.request import urlopen

from py_eureka_client import eureka_client

urls, port, lease = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
turns = itertools.count()


def call():
    """Not do_service, which would hide a failed call by trying the next instance."""
    instances = eureka_client.get_client().applications.get_application("inventory").up_instances
    chosen = sorted(instances, key=lambda instance: instance.instanceId)[next(turns) % len(instances)]
    with urlopen(f"http://{chosen.hostName}:{chosen.port.port}/who") as response:
        return response.read()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        body = call() if self.path == "/call" else b"python" if self.path == "/who" else b"running 1\n"
        self.send_response(200)
        self.send_header("Content-Type", "text/plain")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *arguments):
        pass


class Server(ThreadingMixIn, HTTPServer):
    request_queue_size = 100


server = Server(("127.0.0.1", port), Handler)
eureka_client.init(eureka_server=urls, app_name="inventory", instance_id="python", instance_host="127.0.0.1",
                   instance_ip="127.0.0.1", instance_port=port, metadata={"language": "python"},
                   renewal_interval_in_secs=1, duration_in_secs=lease)
server.serve_forever()
