import { expect, test } from 'vitest';
import { Shard } from '../../kernel/index.ts';
import { executable } from '../files/executable.ts';
import { Machine } from '../machine.ts';
import { type Program, sleep } from '../processes/program.ts';
import { installSystemd, systemdPrograms, type Unit } from './index.ts';

const daemon = (name: string): Program => ({
  name,
  start: (process) => {
    process.print(`${name} is up\n`);
    return {};
  },
});

/** Fails after five seconds. */
const frail: Program = {
  name: 'frail',
  *main(process) {
    process.printError('about to fail\n');
    yield* sleep(5_000);
    return 3;
  },
};

const unit = (name: string, rest: Partial<Unit> = {}): Unit => ({
  name,
  description: `The ${name} daemon`,
  program: daemon(name),
  args: [`/usr/bin/${name}`, '--flag'],
  restart: 'always',
  restartSec: 10,
  isEnabled: true,
  ...rest,
});

function rig(units: readonly Unit[]) {
  const plan = { seed: 1, sites: ['node'], lookahead: 0.1, epoch: 1_750_000_000_000 };
  const shard = new Shard(
    plan,
    () => true,
    () => undefined,
  );
  const machine = new Machine(shard.site('node'), {
    name: 'node',
    role: 'worker',
    ip: '10.0.0.1',
    mac: '02:00:00:00:00:01',
    cpus: 2,
    memoryBytes: 4e9,
    diskBytes: 2e10,
    disk: {},
  });
  machine.net = { name: 'host', release: () => undefined } as never;
  const systemd = installSystemd(machine, units);
  machine.switchOn();
  shard.runUntil(1_000);
  const run = (line: string, ms = 1_000) => {
    const args = line.split(' ');
    let text = '';
    const sink = {
      write: (more: string) => {
        text += more;
        return true;
      },
      end: () => undefined,
    };
    const program = systemdPrograms.find(({ name }) => name === args[0]) as Program;
    const process = machine.spawn({ program, args, stdout: sink });
    shard.runUntil(shard.now + ms);
    return { text, code: process.exitCode };
  };
  return { shard, machine, systemd, run };
}

test.each([
  ['systemctl kill kubelet', 'code=killed, signal=TERM'],
  ['systemctl kill -s KILL kubelet', 'code=killed, signal=KILL'],
  ['systemctl kill --signal=SIGKILL kubelet', 'code=killed, signal=KILL'],
])('%s sends the signal', (line, end) => {
  const { run } = rig([unit('kubelet')]);
  expect(run(line)).toEqual({ text: '', code: 0 });
  expect(run('systemctl status kubelet').text).toContain(`Main PID: 2 (${end})`);
});

test('a boot starts only the enabled units', () => {
  const { run } = rig([unit('kubelet'), unit('extra', { isEnabled: false })]);
  expect(run('systemctl is-active kubelet')).toEqual({ text: 'active\n', code: 0 });
  expect(run('systemctl is-active extra')).toEqual({ text: 'inactive\n', code: 3 });
});

test('shows the status of a running unit', () => {
  const { run } = rig([unit('kubelet')]);
  expect(run('systemctl status kubelet').text).toMatchInlineSnapshot(`
    "● kubelet.service - The kubelet daemon
         Loaded: loaded (/usr/lib/systemd/system/kubelet.service; enabled; preset: enabled)
         Active: active (running) since Sun 2025-06-15 15:06:40 UTC; 1s ago
       Main PID: 2 (kubelet)
         CGroup: /system.slice/kubelet.service
                 └─2 /usr/bin/kubelet --flag

    Jun 15 15:06:40 node systemd[1]: Started kubelet.service - The kubelet daemon.
    Jun 15 15:06:40 node kubelet[2]: kubelet is up
    "
  `);
});

test('stops, starts and restarts a unit', () => {
  const { run, systemd } = rig([unit('kubelet')]);
  const first = systemd.find('kubelet')?.process?.pid;
  expect(run('systemctl stop kubelet').code).toBe(0);
  expect(run('systemctl is-active kubelet').text).toBe('inactive\n');
  run('systemctl start kubelet.service');
  expect(run('systemctl is-active kubelet').text).toBe('active\n');
  expect(systemd.find('kubelet')?.process?.pid).not.toBe(first);
  run('systemctl restart kubelet');
  expect(run('systemctl is-active kubelet').text).toBe('active\n');
});

test('a killed daemon comes back after RestartSec', () => {
  const { run, shard, systemd } = rig([unit('kubelet')]);
  systemd.find('kubelet')?.process?.kill('SIGKILL');
  expect(run('systemctl is-active kubelet').text).toBe('activating\n');
  shard.runUntil(shard.now + 10_000);
  expect(run('systemctl is-active kubelet').text).toBe('active\n');
  expect(run('journalctl -u kubelet').text).toMatchInlineSnapshot(`
    "Jun 15 15:06:40 node systemd[1]: Started kubelet.service - The kubelet daemon.
    Jun 15 15:06:40 node kubelet[2]: kubelet is up
    Jun 15 15:06:41 node systemd[1]: kubelet.service: Main process exited, code=killed, status=9/KILL
    Jun 15 15:06:41 node systemd[1]: kubelet.service: Failed with result 'signal'.
    Jun 15 15:06:51 node systemd[1]: kubelet.service: Scheduled restart job, restart counter is at 1.
    Jun 15 15:06:51 node systemd[1]: Started kubelet.service - The kubelet daemon.
    Jun 15 15:06:51 node kubelet[4]: kubelet is up
    "
  `);
});

test.each([
  ['always', 'activating\n'],
  ['on-failure', 'activating\n'],
  ['no', 'failed\n'],
] as const)('restart=%s when it exits with 3', (restart, state) => {
  const { run } = rig([unit('frail', { program: frail, restart })]);
  run('systemctl is-active frail', 6_000);
  expect(run('systemctl is-active frail').text).toBe(state);
});

test('a disabled unit stays inactive after a reboot', () => {
  const { run, machine, shard } = rig([unit('kubelet')]);
  expect(run('systemctl disable kubelet').text).toBe(
    'Removed "/etc/systemd/system/multi-user.target.wants/kubelet.service".\n',
  );
  machine.switchOff();
  machine.switchOn();
  shard.runUntil(shard.now + 1_000);
  expect(run('systemctl is-active kubelet').text).toBe('inactive\n');
});

test('reads unit files, drop-ins and variables, and applies changes after a daemon-reload', () => {
  const { run, machine, shard } = rig([]);
  machine.programs = new Map([['demo', daemon('demo')]]);
  const { files } = machine;
  const write = (path: string, text: string) => {
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')));
    files.write(path, text, 0o755);
  };
  write('/usr/bin/demo', executable('demo'));
  write(
    '/usr/lib/systemd/system/demo.service',
    '[Unit]\nDescription=Demo\n[Service]\nExecStart=/usr/bin/demo --old\nRestart=always\nRestartSec=2\n',
  );
  const dropIn = '/etc/systemd/system/demo.service.d/10-args.conf';
  write(
    dropIn,
    '# why\n[Service]\nEnvironment="ARGS=--a=1 --b" NAME=x\nEnvironmentFile=-/etc/none\n' +
      'EnvironmentFile=/etc/default/demo\nExecStart=\nExecStart=/usr/bin/demo $ARGS \\\n --name=${NAME} $MORE\n',
  );
  expect(run('systemctl start demo').text).toContain('Job for demo.service failed because of');
  write('/etc/default/demo', 'NAME="y z"\n');
  expect(run('systemctl start demo')).toEqual({ text: '', code: 0 });
  const status = run('systemctl status demo').text;
  expect(status).toMatch(/Drop-In: .*demo\.service\.d\n +└─10-args\.conf/);
  expect(status).toContain('/usr/bin/demo --a=1 --b --name=y z\n');
  expect(status).toContain('unset environment variable evaluates to an empty string: MORE');
  write(dropIn, '[Service]\nExecStart=\nExecStart=/opt/demo\n');
  expect(run('systemctl restart demo').text).toContain('changed on disk. Run');
  expect(run('systemctl is-active demo').text).toBe('active\n');
  run('systemctl daemon-reload');
  run('systemctl restart demo');
  expect(run('systemctl status demo').text).toContain('status=203/EXEC');
  shard.runUntil(shard.now + 3_000);
  expect(run('journalctl -u demo').text).toContain(
    "demo.service: Unable to locate executable '/opt/demo': No such file or directory",
  );
});

test('reports a unit that does not exist', () => {
  const { run } = rig([]);
  expect(run('systemctl status nope')).toEqual({
    text: 'Unit nope.service could not be found.\n',
    code: 4,
  });
  expect(run('systemctl start nope')).toEqual({
    text: 'Failed to start nope.service: Unit nope.service not found.\n',
    code: 5,
  });
});

test('journalctl shows the last lines and follows new ones', () => {
  const { machine, shard, systemd } = rig([unit('kubelet')]);
  let text = '';
  const sink = {
    write: (more: string) => {
      text += more;
      return true;
    },
    end: () => undefined,
  };
  const program = systemdPrograms.find(({ name }) => name === 'journalctl') as Program;
  machine.spawn({ program, args: ['journalctl', '-u', 'kubelet', '-n', '1', '-f'], stdout: sink });
  shard.runUntil(shard.now + 10);
  expect(text).toBe('Jun 15 15:06:40 node kubelet[2]: kubelet is up\n');
  systemd.find('kubelet')?.process?.print('more\n');
  shard.runUntil(shard.now + 10);
  expect(text).toMatch(/kubelet\[2\]: more\n$/);
});
