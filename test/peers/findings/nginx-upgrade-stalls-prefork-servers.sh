#!/usr/bin/env bash
# nginx 1.31: after the upgrade, with the same configuration, requests to a busy prefork server take 5 s longer
#
# Guess:   a plain `proxy_pass` opens a connection for each request and closes it after the answer. Eight requests
#          of 0.2 s at once, for a server of four processes, take 0.2 and 0.4 s.
# Instead: so it was up to 1.29.6. With 1.31.1 the second four take 5.4 s, and so does a single request to another
#          `location` soon after. The server stands idle meanwhile.
# Why:     since 1.29.7 nginx keeps connections to servers open, up to 32 for each location and worker (its change
#          log). A prefork server gives a whole process to each open connection. So after four answers all four
#          processes wait for more from nginx, which has sent the next requests on new connections, where nobody
#          listens. It ends when the server's own time limit for idle connections (5 s here) frees a process.
# Version: nginx 1.31.1 and 1.29.6 (conda-forge). The server here is a stand-in made with Python's http.server.
#          Apache 2.4.68 with its prefork module, four processes and its default limit of 5 s did the same: 5.4 s
#          in 3 of 3 rounds, against 0.4 to 0.5 s in 3 of 3 with nginx 1.29.6.
# Design:  `keepalive 0;` in the upstream block brings the old behaviour back (third line of the output). In a model
#          of a server with n processes, count open connections, not running requests.
set -euo pipefail
command -v micromamba >/dev/null || { echo "missing: micromamba"; exit 2; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
micromamba create -y -q -p "$work/old" -c conda-forge nginx=1.29.6 >/dev/null
micromamba create -y -q -p "$work/new" -c conda-forge nginx=1.31.1 python=3.13 >/dev/null
cd "$work"

cat >run.py <<'PY'
import grp, os, pwd, signal, socket, subprocess, sys, time, urllib.request
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler

PROCESSES = 4


class Answer(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"  # keeps the connection open if the client wishes so
    timeout = 5  # but not for longer than this without a request

    def do_GET(self):
        time.sleep(0.2)
        self.send_response(200)
        self.send_header("Content-Length", "3")
        self.end_headers()
        self.wfile.write(b"ok\n")

    def log_message(self, *_):
        pass


def prefork_server():
    """Four processes; each takes a connection and stays with it until it is closed."""
    listener = socket.create_server(("127.0.0.1", 0), backlog=100)
    children = []
    for _ in range(PROCESSES):
        child = os.fork()
        if child == 0:
            while True:
                connection, address = listener.accept()
                try:
                    Answer(connection, address, None)
                except OSError:
                    pass
                connection.close()
        children.append(child)
    return listener.getsockname()[1], children


def timed_get(url):
    start = time.monotonic()
    urllib.request.urlopen(url, timeout=60).read()
    return time.monotonic() - start


def measure(nginx, extra):
    backend, children = prefork_server()
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    locations = "".join(f"location /{name}/ {{ proxy_pass http://app; }} " for name in ("shop", "admin"))
    with open("nginx.conf", "w") as f:
        user = f"{pwd.getpwuid(os.getuid()).pw_name} {grp.getgrgid(os.getgid()).gr_name}"
        f.write(f"""daemon off; user {user}; worker_processes 1; pid {os.getcwd()}/pid; error_log stderr crit;
            events {{}} http {{ access_log off; upstream app {{ server 127.0.0.1:{backend}; {extra} }}
            server {{ listen 127.0.0.1:{port}; {locations} }} }}""")
    server = subprocess.Popen([nginx, "-c", f"{os.getcwd()}/nginx.conf"])
    try:
        while socket.socket().connect_ex(("127.0.0.1", port)):
            if server.poll() is not None:
                sys.exit("nginx does not start")
            time.sleep(0.1)
        rounds = []
        for _ in range(3):
            with ThreadPoolExecutor(8) as pool:
                burst = max(pool.map(timed_get, [f"http://127.0.0.1:{port}/shop/"] * 8))
            rounds.append((burst, timed_get(f"http://127.0.0.1:{port}/admin/")))
            time.sleep(6)  # until all idle connections are closed
        return rounds
    finally:
        server.terminate()
        server.wait()
        for child in children:
            os.kill(child, signal.SIGKILL)


slow = []
for version, nginx, extra in (("1.29.6", "old", ""), ("1.31.1", "new", ""), ("1.31.1", "new", "keepalive 0;")):
    rounds = measure(f"{nginx}/bin/nginx", extra)
    text = ", ".join(f"{burst:.1f} and {single:.1f} s" for burst, single in rounds)
    print(f"nginx {version} {extra or 'as it comes':12} slowest of 8 at once, then one elsewhere: {text}", flush=True)
    slow.append(min(burst for burst, _ in rounds) > 4)
print("as described" if slow == [False, True, False] else "CHANGED")
sys.exit(slow != [False, True, False])
PY
new/bin/python run.py
