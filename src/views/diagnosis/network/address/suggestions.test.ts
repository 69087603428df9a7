import { expect, test, vi } from 'vitest';
import { diagnoseAddress } from '../../diagnose-address.ts';
import { observedPlayer } from '../../testing.ts';

vi.setConfig({ testTimeout: 60_000 });

const { player, world } = observedPlayer();
const run = (line: string): string => player.command('console', `${line}; sleep 10`);

/** Returns what the browser suggests at an address, after a successful visit to each. */
async function suggestedAt(url = ''): Promise<string> {
  const { suggestions = [], link } = await diagnoseAddress(world, url);
  const addresses = link ? [link] : suggestions.map(({ address }) => address);
  for (const address of addresses) {
    const text = player.visit(address, { isTrusted: true });
    expect(player.page?.status, `${address}: ${text}`).toBe(200);
  }
  return addresses.join();
}

test('suggests a node port only while a web server is behind it', async () => {
  run('kubectl cordon worker-1; kubectl create service nodeport web --tcp=80 --node-port=30080');
  run(
    'kubectl create deployment db --image=redis:7; kubectl expose deployment db --port=6379 --type=NodePort',
  );
  for (const url of ['', 'worker-1:80', 'worker-1:6379']) expect(await suggestedAt(url)).toBe('');
  run('kubectl create deployment web --image=nginx');
  expect(await suggestedAt()).toBe('192.168.56.11:30080');
  expect(await suggestedAt('https://worker-1:80')).toBe('worker-1:30080');
});

test('suggests a port-forward only while it reaches its Pod', async () => {
  run('kubectl port-forward deployment/web 8080:80 &>/dev/null & true');
  expect(await suggestedAt('localhost')).toBe('localhost:8080');
  run('kubectl delete pod -l app=web');
  expect(await suggestedAt('localhost')).toBe('');
});

test("suggests the Pod's node if the traffic policy is Local", async () => {
  run(`kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'`);
  for (const url of ['', 'localhost:30080'])
    expect(await suggestedAt(url)).toBe('192.168.56.12:30080');
  run('kubectl delete service web; kubectl expose deployment web --port=80');
});

test('suggests the host, path and scheme of an Ingress', async () => {
  run(
    'kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml; sleep 30',
  );
  run('kubectl create ingress web --class=nginx --rule=shop.local/index.html=web:80');
  expect(await suggestedAt()).toBe('');
  run('echo "192.168.56.11 shop.local" | sudo tee -a /etc/hosts');
  expect(await suggestedAt()).toMatch(/^shop.local:\d+\/index.html$/);
  run(`kubectl patch ingress web -p '{"spec":{"tls":[{"hosts":["shop.local"]}]}}'`);
  expect(await suggestedAt()).toMatch(/^https:..shop.local:\d+\/index.html$/);
});

test('suggests no node or Pod that is powered off', async () => {
  run('kubectl expose deployment web --name=open --port=80 --type=NodePort');
  player.fault('power-off worker-1');
  run('true');
  expect(await suggestedAt()).toMatch(/^192.168.56.12:\d+$/);
  player.fault('power-on worker-1');
  player.advance(100);
  expect(await suggestedAt()).toMatch(/^192.168.56.12:\d+$/);
  player.fault('power-off worker-2');
  run('true');
  expect(await suggestedAt()).toBe('');
});
