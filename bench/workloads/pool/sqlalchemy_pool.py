"""SQLAlchemy with mysqlclient. See README.md."""

import json
import os
import random
import sys
import threading
import time

from sqlalchemy import create_engine, exc, text

ENGINES = [create_engine(f"mysql://pooled@{address}/pool") for address in sys.argv[1:]]


def request(proxy: int, event: dict) -> None:
    row = random.randint(1, 10)
    with ENGINES[proxy].begin() as connection:
        event["step"] = "first"
        event["member"] = connection.scalar(text(f"SELECT @@wsrep_node_name FROM accounts WHERE id = {row} FOR UPDATE"))
        event["step"] = "later"
        order = connection.scalar(text(f"INSERT INTO orders (account) VALUES ({row}) RETURNING id"))
        connection.execute(text(f"UPDATE accounts SET orders = orders + 1 WHERE id = {row}"))
        event["step"] = "commit"
    event["step"] = "read"
    with ENGINES[1 - proxy].connect() as connection:
        event["step"] = "done" if connection.scalar(text(f"SELECT id FROM orders WHERE id = {order}")) else "stale"


def work(proxy: int) -> None:
    while True:
        began = time.monotonic()
        event = {"proxy": proxy, "step": "borrow"}
        try:
            request(proxy, event)
        except exc.DBAPIError as failure:
            event["error"] = failure.orig.args[0]
            print(failure.orig, file=sys.stderr)
        os.write(1, (json.dumps({**event, "at": time.time(), "seconds": time.monotonic() - began}) + "\n").encode())
        time.sleep(random.uniform(0, 0.4))


for thread in range(6):
    threading.Thread(target=work, args=(thread % 2,), daemon=True).start()
sys.stdin.read()
