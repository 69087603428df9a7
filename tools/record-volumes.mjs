/**
 * `npm run record-volumes -- FOLDER` runs the scenarios of `tests/golden/volumes` side by side on
 * a real control plane, whose programs are in that folder, and records what its controllers do.
 */
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as volumes from '../tests/golden/volumes/scenarios.ts';
import { ControlPlane } from './real-cluster/control-plane.mjs';

const cluster = new ControlPlane(resolve(process.env.INIT_CWD ?? '.', process.argv[2] ?? ''));
const functions = volumes.read('functions.sh');

async function record({ name, steps }, index) {
  await sleep(index * 5000);
  const describe = volumes.followScenario(name);
  await cluster.bash(`${functions}\nbegin ${name}`);
  let text = `#### ${name}\n`;
  for (const step of steps) {
    const output = await cluster.bash(`${functions}\nS=${name}\n${step}`);
    await sleep(volumes.settleSeconds * 1000);
    const described = describe(step, output, await cluster.bash(`kubectl ${volumes.query(name)}`));
    process.stdout.write(`#### ${name}\n${described}`);
    text += described;
  }
  return text;
}

await cluster.start();
cluster.startControllerManager(volumes.controllers);
const version = JSON.parse(cluster.kubectl('get --raw /version')).gitVersion.slice(1);
const texts = await Promise.all(volumes.scenarios.map(record));
const file = new URL(`../tests/golden/volumes/real-${version}.txt`, import.meta.url);
writeFileSync(file, texts.join(''));
process.exit(0);
