import { expect, test } from 'vitest';
import { revisions } from '../../src/lib/corrections.ts';
import { ConsoleWorld } from '../parity/worlds.ts';

test('in a history of 1.0.0, sample servers answer probes as they did', () => {
  const earlier = new ConsoleWorld();
  for (const machine of earlier.world.machines.values()) machine.revision = revisions['1.0.0'];
  for (const [image, port, path, status] of [
    ['kodekloud/webapp-color', 8080, '/ready', '200'],
    ['paulbouwer/hello-kubernetes', 8080, '/ready', '200'],
    ['registry.k8s.io/hpa-example', 80, '/ready', '200'],
    ['crccheck/hello-world', 8000, '/ready', '200'],
    ['bmuschko/nodejs-business-app', 8080, '/test', '200'],
    ['traefik/whoami', 80, '/api', '501'],
    ['stefanprodan/podinfo', 9898, '/status/200', '404'],
  ]) {
    const script = `{ docker rm -f web; docker run -d --name web -p 81:${port} ${image}; } > /dev/null
      sleep 2; curl -so /dev/null -w '%{http_code}' localhost:81${path}`;
    expect([image, earlier.script(script).stdout]).toEqual([image, status]);
  }
  expect(earlier.script('docker exec web podcli 2>&1').stdout).toContain(
    'executable file not found',
  );
});
