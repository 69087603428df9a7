import { expect, test } from 'vitest';
import { messages } from '../../src/app/locales/en/picture-words.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import { drawForm } from '../../src/views/pictures/draw-form.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';
import { contextOf, printForm } from './print-form.ts';

const cluster = new DiagramHarness();

/** Runs the commands, and prints the machines with what they changed. */
async function after(commands: string[], machines: string[], fields: string[]): Promise<string> {
  const since = cluster.engine.now + 1;
  cluster.run('sleep 1', ...commands);
  const context = contextOf(cluster, 'machines', { of: [], since, fields });
  return printPicture(await drawForm('machines', { ...context, machines }), messages);
}

test('a firewall rule breaks only the connection to its port', async () => {
  const rule = 'ssh worker-1 iptables -A INPUT -p tcp --dport 10250 -j DROP';
  const fields = ['ports', 'reports', 'log-calls', 'firewall'];
  const picture = await after([rule], ['worker-1', 'control-plane'], fields);
  expect(picture).toContain('INPUT 10250 DROP');
  expect(picture).toContain('calls out → port 6443: reports, watch');
  expect(picture).toContain('calls out does not reach port 10250: logs, exec');
});

test("Docker's container stops with its machine", async () => {
  cluster.run('ssh worker-2 apt-get install -y docker.io');
  const commands = [
    'ssh worker-2 docker run -d --name web nginx',
    'ssh worker-2 poweroff',
    'sleep 9',
  ];
  const picture = await after(commands, ['worker-1', 'worker-2'], ['docker']);
  expect(picture).toMatch(/worker-1.*Docker is not installed.*worker-2 power off.*web stopped/s);
});

test('a LoadBalancer Service without an address is pending', async () => {
  cluster.run('kubectl create service loadbalancer web --tcp=80');
  const request = { of: ['Service/web'], since: cluster.engine.now, fields: ['external-ip'] };
  expect(await printForm(cluster, 'objects', request)).toContain('EXTERNAL-IP <pending>');
});
