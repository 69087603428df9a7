/** CPU and memory, as a learner's commands show them. */
import { describe, expect, test } from 'vitest';
import { revisions } from '../../src/lib/corrections.ts';
import { ConsoleWorld } from '../parity/worlds.ts';

function cluster(revision?: number) {
  const console = new ConsoleWorld('three-nodes@1.37');
  if (revision !== undefined)
    for (const machine of console.world.machines.values()) machine.startRevision = revision;
  const run = (script: string) => console.script(script).stdout.trim();
  run(
    'kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
  );
  /** Creates a Pod on worker-1. */
  const pod = (name: string, containers: object | object[], more = {}) => {
    const named = [containers].flat().map((one, i) => ({ name: `c${i}`, ...one }));
    const spec = { nodeName: 'worker-1', containers: named, ...more };
    console.file(
      'pod.json',
      JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }),
    );
    expect(run('kubectl create -f pod.json')).toContain('created');
  };
  const top = (name: string, column = 2) =>
    parseInt(run(`kubectl top pod ${name} --no-headers | awk '{ print $${column} }'`), 10);
  const stat = (name: string, key: string) =>
    parseInt(
      run(`kubectl exec ${name} -- cat /sys/fs/cgroup/cpu.stat | sed -n 's/^${key} //p'`),
      10,
    );
  const restarts = (name: string) =>
    parseInt(run(`kubectl get pod ${name} -o jsonpath={..restartCount}`), 10);
  return { run, pod, top, stat, restarts };
}

const hog = (resources = {}) => ({
  image: 'polinux/stress',
  args: ['stress', '--cpu', '4'],
  resources,
});
const shell = (script: string, resources = {}) => ({
  image: 'busybox',
  args: ['sh', '-c', script],
  resources,
});
const requests = (cpu: string) => ({ requests: { cpu } });
const limits = (cpu: string) => ({ limits: { cpu } });
const memoryVolume = { volumes: [{ name: 'v', emptyDir: { medium: 'Memory' } }] };
const cache = (memory: string) => ({
  image: 'nginx',
  resources: { limits: { memory } },
  volumeMounts: [{ name: 'v', mountPath: '/v' }],
});
const fill = (path: string, mebibytes: number) =>
  `dd if=/dev/zero of=${path} bs=1M count=${mebibytes}`;

describe('CPU', () => {
  test('busy Pods share their node by their requests, also after a resize', () => {
    const { run, pod, top, stat } = cluster();
    pod('small', hog(requests('100m')));
    pod('large', hog(requests('300m')));
    pod('limited', hog(limits('200m')));
    pod('pair', [hog(), hog()], { resources: limits('150m') });
    expect(run('sleep 70; kubectl top node worker-1')).toMatch(/ 2000m +100%/);
    expect(top('large') / top('small')).toBeCloseTo(3, 1);
    expect(top('limited')).toBeCloseTo(200, -1);
    expect(top('pair')).toBeCloseTo(150, -1);
    expect(stat('small', 'nr_throttled')).toBe(0);
    expect(stat('limited', 'nr_throttled')).toBeGreaterThan(500);
    const patch = { spec: { containers: [{ name: 'c0', resources: requests('600m') }] } };
    run(`kubectl patch pod small --subresource resize -p '${JSON.stringify(patch)}'; sleep 45`);
    expect(top('small') / top('large')).toBeCloseTo(2, 1);
    run('kubectl delete pod large limited pair --now; sleep 45');
    expect(top('small')).toBeGreaterThan(1_900);
  });

  test('a limit slows a start until the probe kills it, but not a command that is no server', () => {
    const { run, pod, stat, restarts } = cluster();
    const mysql = {
      image: 'mysql',
      env: [{ name: 'MYSQL_ROOT_PASSWORD', value: 'a' }],
      livenessProbe: { tcpSocket: { port: 3306 } },
    };
    pod('tomcat', { image: 'tomcat', resources: limits('50m') });
    pod('idle', { image: 'tomcat', command: ['sleep', '1d'], resources: limits('10m') });
    pod('slow', { ...mysql, resources: limits('10m') });
    pod('quick', mysql);
    expect(run('sleep 120; kubectl logs tomcat')).toContain('startup in [18000] milliseconds');
    expect(restarts('slow')).toBeGreaterThan(0);
    expect([restarts('quick'), stat('idle', 'nr_throttled')]).toEqual([0, 0]);
  });

  test('a limit and a noisy neighbour each slow the answers, and a request protects them', () => {
    const { run, pod } = cluster();
    const image = 'registry.k8s.io/hpa-example';
    pod('plain', { image });
    pod('limited', { image, resources: limits('100m') });
    pod('requested', { image, resources: requests('900m') });
    const latencyMs = (name: string) =>
      1000 *
      Number(
        run(
          `ssh worker-2 curl -so /dev/null -w %{time_total} $(kubectl get pod ${name} -o jsonpath={.status.podIP})`,
        ),
      );
    run('sleep 40');
    expect(latencyMs('plain')).toBeCloseTo(26, -1);
    expect(latencyMs('limited')).toBeCloseTo(151, -1);
    pod('noisy', hog(requests('500m')));
    run('sleep 15');
    expect(latencyMs('plain')).toBeGreaterThan(250);
    expect(latencyMs('requested')).toBeCloseTo(26, -1);
  });

  test('the usual ways to burn CPU reach the limit', () => {
    const { run, pod, top } = cluster();
    const scripts = [
      'yes > /dev/null',
      'sha1sum /dev/zero',
      'cat /dev/urandom > /dev/null',
      'dd if=/dev/zero of=/dev/null',
      'while true; do i=$((i+1)); done',
    ];
    const containers = [
      ...scripts.map((script) => shell(script)),
      { image: 'python:3-alpine', args: ['python', '-c', 'while True: pass'] },
      { image: 'perl', args: ['perl', '-Mbignum=bpi', '-wle', 'print bpi(2000)'] },
    ];
    containers.forEach((one, i) => pod(`p${i}`, { ...one, resources: limits('20m') }));
    run('sleep 90');
    expect(containers.map((_, i) => top(`p${i}`))).toEqual(
      containers.map(() => expect.closeTo(20, -0.6)),
    );
  });

  test('a wget loop without a pause scales nginx', () => {
    const replicas = cluster().run(`{ kubectl create deploy web --image=nginx
      kubectl set resources deploy web --requests=cpu=50m; kubectl expose deploy web --port=80
      kubectl autoscale deploy web --cpu=10% --max=4; sleep 60
      kubectl run load --image=busybox -- sh -c 'timeout 10 sh -c "while true; do wget -qO- web; done"; sleep 1d'
      } > /dev/null; sleep 60; kubectl get deploy web -o jsonpath={.spec.replicas}`);
    expect(replicas).toBe('4');
  });

  test.each([
    ['nginx', 80],
    ['kubarium/shop:1.0', 8080],
  ])('%s answers its waiting requests in order before it stops', (image, port) => {
    const { run, pod } = cluster();
    pod('web', { image, resources: limits('10m') });
    const seconds = run(`sleep 40; ip=$(kubectl get pod web -o jsonpath={.status.podIP})
      ssh worker-2 "for i in {1..16}; do curl -fso /dev/null -w '%{http_code} %{time_total}\\n' $ip:${port} & done; wait" &
      sleep 0.5; kubectl delete pod web > /dev/null; wait`)
      .match(/(?<=^200 ).*/gm)
      .map(Number);
    expect(seconds).toHaveLength(16);
    expect(seconds[0]).toBeLessThan(seconds[15] / 3);
  });

  test("kubectl run -i prints all of a short command's output", () => {
    const script = `kubectl run a -qi --rm --restart=Never --image=busybox -- sh -c 'echo a; nslookup b > /dev/null; echo c'`;
    expect(new ConsoleWorld().script(script).stdout).toBe('a\nc\n');
  });

  test("Docker's limit slows a start too", () => {
    expect(
      cluster().run('docker run -d --name app --cpus 0.1 tomcat; sleep 20; docker logs app 2>&1'),
    ).toContain('[9000]');
  });
});

describe('memory', () => {
  test('files in memory count until they are deleted, and outlive the container', () => {
    const { run, pod, top, restarts } = cluster();
    pod('cache', cache('100Mi'), memoryVolume);
    pod('shm', cache('20Mi'), memoryVolume);
    run(`sleep 30; kubectl exec cache -- ${fill('/v/a', 60)}; sleep 40`);
    expect(top('cache', 3)).toBe(65);
    run(
      `kubectl exec cache -- sh -c 'rm /v/a; ${fill('/v/b', 70)}; ${fill('/tmp/c', 200)}'; sleep 40`,
    );
    expect([top('cache', 3), restarts('cache')]).toEqual([75, 0]);
    run(
      `kubectl exec cache -- ${fill('/v/c', 300)}; kubectl exec shm -- fallocate -l 30M /dev/shm/a; sleep 60`,
    );
    expect(run('kubectl get pods -o jsonpath={..lastState..reason}')).toBe('OOMKilled OOMKilled');
    expect(restarts('cache')).toBeGreaterThan(1);
  });

  test('neither a rename nor a subPath counts a file twice, and a limit of 0 is none', () => {
    const { run, pod, restarts } = cluster();
    const volumeMounts = [
      { name: 'v', mountPath: '/v' },
      { name: 'v', mountPath: '/s', subPath: 's' },
    ];
    pod('cache', { ...cache('100Mi'), volumeMounts }, memoryVolume);
    pod('zero', cache('0'), memoryVolume);
    expect(
      run(
        `sleep 30; kubectl exec cache -- sh -c '${fill('/s/a', 60)}; mv /s/a /s/b; ls /s'; sleep 5`,
      ),
    ).toBe('b');
    expect([restarts('cache'), restarts('zero')]).toEqual([0, 0]);
  });

  test('memory belongs to the program, and follows its settings', () => {
    const mysql = '-e MYSQL_ROOT_PASSWORD=x mysql:8.0';
    const survivors = [
      '128m mysql:8.0 mysql --version',
      '128m mysql:8.0 --version',
      `300m ${mysql} --performance-schema=OFF`,
      '300m -e JAVA_OPTS=-Xms1g tomcat',
      '450m -e MAX_HEAP_SIZE=256M -e HEAP_NEWSIZE=64M cassandra',
      ...['cassandra', 'rabbitmq', 'python'].map((image) => `10m ${image} sleep 99`),
      '64m busybox dd if=/dev/zero of=/dev/null bs=1M count=300',
      '64m busybox dd if=/etc/hosts of=/dev/null bs=1G',
      `16m busybox sh -c 'yes | head -c 20m | tail'`,
    ];
    const victims = [
      `300m ${mysql}`,
      `512m ${mysql} --innodb-buffer-pool-size=4G`,
      `64m rabbitmq sh -c 'sleep 1; rabbitmq-server'`,
      `300m -e 'CATALINA_OPTS=-Xms1g -XX:+AlwaysPreTouch' tomcat`,
      '1g -e MAX_HEAP_SIZE=2G -e HEAP_NEWSIZE=64M cassandra',
      '128m busybox dd if=/dev/zero of=/dev/null bs=300M count=1',
      `64m busybox sh -c 'dd if=/dev/zero bs=1M count=300 | tail'`,
      `8m busybox sh -c 'cat /dev/zero | tail'`,
      `64m busybox sh -c '</dev/zero head -c 100m | tail'`,
      '64m busybox sort /dev/zero',
      `8m busybox sh -c 'x=$(yes)'`,
      `16m busybox sh -c 'x=a; while true; do x=$x$x; done'`,
    ];
    const all = [...survivors, ...victims];
    const killed = cluster().run(
      `${all.map((words, i) => `docker run -d --name c${i} -m ${words} > /dev/null 2>&1`).join('\n')}
      sleep 15; docker inspect -f '{{.State.OOMKilled}}' ${all.map((_, i) => `c${i}`).join(' ')}`,
    );
    expect(all.filter((_, i) => killed.split('\n')[i] === 'true')).toEqual(victims);
  });

  test('a limit of 128m is too low for the sandbox', () => {
    const { run, pod } = cluster();
    pod('typo', cache('128m'), memoryVolume);
    expect(run('sleep 30; kubectl get pods; kubectl events')).toMatch(
      /ContainerCreating.*memory limit too low/s,
    );
  });
});

test('a history of 1.0.0 keeps its rules, also on the current revision', () => {
  const { run, pod, top, restarts } = cluster(revisions['1.0.0']);
  pod('hog', hog());
  pod('tomcat', { image: 'tomcat', resources: limits('10m') });
  pod('cache', cache('100Mi'), memoryVolume);
  expect(run(`sleep 70; kubectl exec cache -- ${fill('/v/a', 300)} 2>&1; sleep 5`)).toContain(
    '300+0 records out',
  );
  expect(run('kubectl logs tomcat')).toContain('[900]');
  expect([top('hog'), restarts('cache')]).toEqual([expect.closeTo(4_000, -1), 0]);
});
