// SPDX-License-Identifier: Apache-2.0
// Runs node-redlock under the orders connect, disconnect and race of ClientMain.
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import Redis from 'ioredis';
import Redlock from 'redlock';

let nodes, redlock;

const medianMicros = (millis) => 1000 * millis.sort((a, b) => a - b)[millis.length >> 1];

const orders = {
  async connect(addresses) {
    nodes = addresses.split(',').map((address) => new Redis(`redis://${address}`).on('error', () => {}));
    await Promise.all(nodes.map((node) => node.ping()));
    redlock = new Redlock(nodes, { retryCount: 0 });
    return '0';
  },

  disconnect() {
    nodes.forEach((node) => node.disconnect());
    return '0';
  },

  async race(callers, millis, pause) {
    const acquires = [], pairs = [], cpuBefore = process.cpuUsage(), begin = performance.now();
    let failures = 0;
    await Promise.all(Array.from({ length: Number(callers) }, async (_, caller) => {
      while (performance.now() - begin < Number(millis)) {
        if (pause > 0) await setTimeout(Math.random() * pause);
        const start = performance.now();
        try {
          const lock = await redlock.acquire([`node-redlock-${caller}`], 10_000);
          acquires.push(performance.now() - start);
          await lock.release();
          pairs.push(performance.now() - start);
        } catch {
          failures++;
        }
      }
    }));
    const seconds = (performance.now() - begin) / 1000, cpu = process.cpuUsage(cpuBefore);
    return [pairs.length, seconds, medianMicros(acquires), medianMicros(pairs), cpu.user + cpu.system, failures].join(' ');
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const [order, ...words] = line.split(' ');
  console.log(await orders[order](...words));
}
process.exit(0);
