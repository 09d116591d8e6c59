// The pool of node's mysql2. See README.md.
'use strict';

const { setTimeout: sleep } = require('node:timers/promises');
const mysql = require('mysql2/promise');

const pools = process.argv.slice(2).map((host) => mysql.createPool({ host, user: 'pooled', database: 'pool' }));

async function request(event) {
  const row = 1 + Math.floor(Math.random() * 10);
  const connection = await pools[event.proxy].getConnection();
  let order;
  try {
    event.step = 'first';
    await connection.beginTransaction();
    const [found] = await connection.query('SELECT @@wsrep_node_name AS name FROM accounts WHERE id = ? FOR UPDATE', [row]);
    event.member = found[0].name;
    event.step = 'later';
    [order] = await connection.query('INSERT INTO orders (account) VALUES (?)', [row]);
    await connection.query('UPDATE accounts SET orders = orders + 1 WHERE id = ?', [row]);
    event.step = 'commit';
    await connection.commit();
  } finally {
    connection.release();
  }
  event.step = 'read';
  const [rows] = await pools[1 - event.proxy].query('SELECT id FROM orders WHERE id = ?', [order.insertId]);
  event.step = rows.length > 0 ? 'done' : 'stale';
}

async function work(proxy) {
  for (;;) {
    const began = Date.now();
    const event = { proxy, step: 'borrow' };
    await request(event).catch((failure) => {
      event.error = failure.errno;
      console.error(failure.message);
    });
    console.log(JSON.stringify({ ...event, at: Date.now() / 1000, seconds: (Date.now() - began) / 1000 }));
    await sleep(Math.random() * 400);
  }
}

for (let thread = 0; thread < 6; thread++) work(thread % 2);
process.stdin.resume().on('end', () => process.exit(0));
