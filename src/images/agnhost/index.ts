/**
 * agnhost: the image that Kubernetes' own tests run, with many small programs in one. Follows
 * test/images/agnhost.
 *
 * Simplified (Container images; note agnhostCommand): agnhost has only the commands that Kubernetes' tests and tutorials
 * use.
 */
import type { Daemon, Process, Program } from '../../host/index.ts';
import { bindNslookup, dig } from '../bind-tools.ts';
import { defineImage } from '../define-image.ts';
import { connect } from './dial.ts';
import { netexec } from './netexec.ts';
import { printers } from './printers.ts';
import { liveness, porter, serveHostname, testWebserver } from './servers.ts';
import { tagsMatching } from '../releases.ts';
import { withAccount } from '../user-lands.ts';
import { showNote } from '../../host/notes/not-simulated.ts';

const MB = 1_000_000;

function pause(process: Process): Daemon {
  process.print('Paused\n');
  return {
    signal: (signal) => {
      if (signal !== 'SIGTERM' && signal !== 'SIGINT') return false;
      process.end(signal === 'SIGTERM' ? 2 : 1);
      return true;
    },
  };
}

const servers: Readonly<Record<string, (process: Process) => Daemon>> = {
  liveness,
  netexec,
  pause,
  porter,
  'serve-hostname': (process) => serveHostname(process),
  'test-webserver': testWebserver,
};
const others: Readonly<Record<string, Program>> = { connect, ...printers };

const usage =
  'Usage:\n  app [command]\n\nAvailable Commands:\n' +
  [...Object.keys(servers), ...Object.keys(others)]
    .toSorted()
    .map((name) => `  ${name}\n`)
    .join('');

/** Runs the subcommand that the first argument names. */
const agnhostProgram: Program = {
  name: 'agnhost',
  onSigterm: 'go',
  start: (process) => {
    const command = process.args[1] ?? '';
    const serve = servers[command];
    if (serve !== undefined) return serve(process);
    const program = others[command];
    if (program === undefined) {
      if (command !== '') showNote(process, 'agnhostCommand', { command });
      process.printError(
        command === '' ? usage : `Error: unknown command "${command}" for "app"\n`,
      );
      process.end(command === '' ? 0 : 1);
      return {};
    }
    const child = process.machine.spawn({
      program,
      args: process.args,
      parent: process,
      stdout: { write: (text) => process.stdout.write(text), end: () => undefined },
      stderr: { write: (text) => process.stderr.write(text), end: () => undefined },
    });
    child.onExit(({ exitCode = 0 }) => process.end(exitCode));
    return {
      signal: (signal) => {
        child.kill(signal);
        return true;
      },
    };
  },
};

const user = 'user-defined-in-image';
const accounts = withAccount(user, 1000, `/home/${user}`);

const agnhostDefinition = {
  files: {
    ...accounts,
    '/etc/group': `${accounts['/etc/group']}group-defined-in-image:x:50000:${user}\n`,
  },
  layers: 15,
  entrypoint: ['/agnhost'],
  command: ['pause'],
  userLand: 'alpine-curl',
  memoryBytes: 5 * MB,
  programs: {
    '/agnhost': agnhostProgram,
    '/usr/bin/nslookup': bindNslookup,
    '/usr/bin/dig': dig,
  },
} as const;

export const agnhost = defineImage({
  ...agnhostDefinition,
  repository: 'registry.k8s.io/e2e-test-images/agnhost',
  tags: {
    '2.39': { sizeBytes: 51.1 * MB },
    '2.40': { sizeBytes: 51.2 * MB },
    '2.45': { sizeBytes: 51.4 * MB },
    '2.47': { sizeBytes: 51.4 * MB },
    '2.52': { sizeBytes: 53.6 * MB },
    '2.53': { sizeBytes: 53.6 * MB },
    '2.56': { sizeBytes: 53.6 * MB },
    '2.59': { sizeBytes: 53.6 * MB },
  },
  unlistedTag: tagsMatching(/^2\.[2-5]\d$/, () => ({ sizeBytes: 51.4 * MB })),
});

const startsWith = (command: string): Program => ({
  name: agnhostProgram.name,
  onSigterm: 'go',
  start: (process) => {
    (process as { args: readonly string[] }).args = ['/agnhost', command, ...process.args.slice(1)];
    return agnhostProgram.start?.(process) ?? {};
  },
});

export const livenessImage = defineImage({
  repository: 'registry.k8s.io/liveness',
  command: ['/server'],
  sizeBytes: 1.9 * MB,
  programs: { '/server': startsWith('liveness') },
  tags: { latest: {} },
});

export const serveHostnameImage = defineImage({
  repository: 'registry.k8s.io/serve_hostname',
  entrypoint: ['/serve-hostname'],
  sizeBytes: 5 * MB,
  ports: [9376],
  programs: {
    '/serve-hostname': {
      name: 'serve-hostname',
      onSigterm: 'handler',
      start: (process) => serveHostname(process, '\n'),
    },
  },
  tags: { latest: {}, 'v1.4': {} },
});
