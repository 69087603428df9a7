import { expect, test } from 'vitest';
import { KubeletRig } from '../../k8s/kubelet/testing.ts';
import { crictl } from './index.ts';

function run(rig: KubeletRig, line: string, ms = 100, only?: 'stdout' | 'stderr') {
  let text = '';
  const sink = {
    write: (more: string) => {
      text += more;
      return true;
    },
    end: () => undefined,
  };
  const discard = { write: () => true, end: () => undefined };
  const args = line.split(' ');
  const process = rig.machine.spawn({
    program: crictl,
    args,
    stdout: only === 'stderr' ? discard : sink,
    stderr: only === 'stdout' ? discard : sink,
  });
  rig.run(ms);
  return { text, code: process.exitCode };
}

function rigWithNginx(): KubeletRig {
  const rig = new KubeletRig();
  rig.run(2_000);
  rig.create({
    metadata: { name: 'web' },
    spec: { containers: [{ name: 'nginx', image: 'nginx:1.25' }] },
  });
  rig.runUntil(() => rig.isReady('web'));
  return rig;
}

test('ps, pods and images list what the runtime has', () => {
  const rig = rigWithNginx();
  expect(run(rig, 'crictl ps').text).toMatchInlineSnapshot(`
    "CONTAINER           IMAGE               CREATED                  STATE               NAME                ATTEMPT             POD ID              POD                 NAMESPACE
    dbce01b3254b4       293370b6e4b14       Less than a second ago   Running             nginx               0                   1ba3c012e78d1       web                 default
    "
  `);
  expect(run(rig, 'crictl pods').text).toMatchInlineSnapshot(`
    "POD ID              CREATED             STATE               NAME                NAMESPACE           ATTEMPT             RUNTIME
    1ba3c012e78d1       3 seconds ago       Ready               web                 default             0                   (default)
    "
  `);
  expect(run(rig, 'crictl images').text).toMatchInlineSnapshot(`
    "IMAGE                     TAG                 IMAGE ID            SIZE
    docker.io/library/nginx   1.25                293370b6e4b14       71MB
    registry.k8s.io/pause     3.10                90205519c1729       320kB
    "
  `);
});

test('logs prints the log, and exec runs a command', () => {
  const rig = rigWithNginx();
  const [id = ''] = rig.runtime.containers.keys();
  expect(run(rig, `crictl logs --tail 1 ${id.slice(0, 5)}`, 100, 'stderr').text).toMatch(
    /^.*start worker process \d+\n$/,
  );
  expect(run(rig, `crictl logs ${id}`, 100, 'stdout').text).toMatch(/ready for start up\n$/);
  expect(run(rig, `crictl exec ${id} cat /etc/hostname`)).toEqual({ text: 'web\n', code: 0 });
  expect(run(rig, 'crictl logs fff').code).toBe(1);
});

test('lists can be filtered by name, state and Pod', () => {
  const rig = rigWithNginx();
  const [id = ''] = rig.runtime.containers.keys();
  const [pod = ''] = rig.runtime.sandboxes.keys();
  expect(run(rig, 'crictl ps --name ngi -q').text).toBe(`${id}\n`);
  expect(run(rig, 'crictl ps -q --name=other').text).toBe('');
  expect(run(rig, `crictl ps -aq --pod ${pod.slice(0, 6)}`).text).toBe(`${id}\n`);
  expect(run(rig, 'crictl ps --state exited -q').text).toBe('');
  expect(run(rig, 'crictl pods --name web -q').text).toBe(`${pod}\n`);
  expect(run(rig, 'crictl pods -s gone')).toEqual({
    text: 'FATA[0000] --state should be ready or notready\n',
    code: 1,
  });
});

test('rm needs --force for a running container, and the kubelet replaces it', () => {
  const rig = rigWithNginx();
  const [[id = '', container] = []] = [...rig.runtime.containers];
  const { info } = JSON.parse(run(rig, `crictl inspect ${id}`).text) as { info: { pid: number } };
  expect(info.pid).toBe(container?.process?.pid);
  expect(run(rig, `crictl rm ${id}`)).toEqual({
    text: `FATA[0000] container "${id}" is running, please stop it first\n`,
    code: 1,
  });
  expect(run(rig, `crictl rm -f ${id}`)).toEqual({ text: `${id}\n`, code: 0 });
  rig.run(3_000);
  expect([...rig.runtime.containers.values()].map(({ state }) => state)).toEqual(['running']);
});

test('a removed image is pulled again when a container needs it', () => {
  const rig = rigWithNginx();
  expect(run(rig, 'crictl rmi nginx:1.25').text).toBe('Deleted: docker.io/library/nginx:1.25\n');
  expect(run(rig, 'crictl images').text).not.toContain('nginx');
  const [id = ''] = rig.runtime.containers.keys();
  run(rig, `crictl stop ${id}`);
  rig.run(20_000);
  expect(run(rig, 'crictl images nginx:1.25').text).toContain('docker.io/library/nginx');
});

test('a stopped sandbox is replaced by the kubelet', () => {
  const rig = rigWithNginx();
  const [id = ''] = rig.runtime.sandboxes.keys();
  expect(run(rig, `crictl stopp ${id}`).text).toBe(`Stopped sandbox ${id}\n`);
  rig.run(3_000);
  expect(rig.pod('web')?.status).toMatchObject({ podIP: '10.244.1.3', phase: 'Running' });
});

test('crictl gets connection refused while containerd is down', () => {
  const rig = rigWithNginx();
  for (const process of rig.machine.processes.values()) {
    if (process.program.name === 'containerd') process.kill('SIGKILL');
  }
  expect(run(rig, 'crictl ps').text).toContain('connect: connection refused');
  rig.run(20_000);
  expect([...rig.runtime.containers.values()][0]?.state).toBe('running');
});
