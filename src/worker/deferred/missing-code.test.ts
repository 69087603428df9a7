import { afterEach, expect, it } from 'vitest';
import { kubectlWith } from '../../programs/kubectl/kubectl.ts';
import { installKubectl } from '../../programs/kubectl/lazy.ts';
import { webPage } from '../../internet/web.ts';
import type { Input } from '../protocol.ts';
import { meetMissingCode } from './missing-code.ts';
import { DirectorHarness } from '../testing.ts';

const line = (text: string): Input => ({ type: 'line', terminal: 'console', text });
const bringKubectl = (): void => installKubectl(kubectlWith(webPage));

afterEach(bringKubectl);

it('plays a history again when a part of the program comes late: nobody can tell', async () => {
  // kubectl stands for all that the page fetches later.
  installKubectl({ name: 'kubectl', main: () => meetMissingCode() });
  let arrive = (): void => undefined;
  const isHere = new Promise<void>((resolve) => (arrive = resolve));
  const bench = new DirectorHarness(0, async () => {
    await isHere;
    bringKubectl();
    return {};
  });
  const { director, updates } = bench;
  await director.open({});
  await director.setPace(10);
  await director.act(line('echo first; kubectl apply -f nginx-deployment.yaml'));
  await bench.pass(500);
  const waiting = director.act(line('kubectl get deployments'));
  await bench.pass(500);
  const told = JSON.stringify(updates);
  expect(told).not.toContain('created');
  expect(told).not.toContain('still to come');
  arrive();
  await waiting;
  await bench.playTo(140_000);
  await director.pause();
  const picture = await bench.snapshot();
  expect(picture.terminals[0]?.text).toMatch(/first\n.* created\n.*NAME.*nginx-deployment/s);
  const fresh = new DirectorHarness();
  await fresh.director.open({ session: await director.export() });
  await fresh.director.pause();
  expect(await fresh.snapshot()).toEqual(picture);
  expect(bench.crashes).toEqual([]);
}, 60_000);
