import { setTimeout as sleep, setInterval } from 'node:timers/promises';
import { promisify } from 'node:util';
const [start, clock] = [performance.now(), Date.now()];
console.log(await sleep(20, 'slept'), performance.now() - start > 15, Date.now() - clock > 15);
await sleep(1e6, 0, { signal: AbortSignal.timeout(1) }).catch((e) =>
  console.log(e.name, e.code, e.cause.name),
);
let count = 0;
for await (const step of setInterval(1, 2)) if ((count += step) > 4) break;
console.log(count, await promisify(setTimeout)(1, 'promised'));
