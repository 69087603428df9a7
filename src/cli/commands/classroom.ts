/** `kubarium classroom`: serves the page to a class, and a board to its teacher. */
import { createServer, type Server } from 'node:net';
import { resolve } from 'node:path';
import { hostInUrl, hostsInUrl, isLoopback, isWildcard } from '../bridge/host-names.ts';
import { listen } from '../bridge/listen.ts';
import { bugAddressFlag } from '../bug-address-flag.ts';
import { builtPage } from '../built-page.ts';
import { PageFiles } from '../classroom/page-files.ts';
import { readPacks } from '../classroom/read-packs.ts';
import { classroomServer } from '../classroom/server.ts';
import { ClassStore } from '../classroom/store.ts';
import { numberFlag, type ParsedArguments, textFlag, UsageError } from '../command.ts';
import { describeSystemError } from '../files.ts';
import { onStopSignal } from '../stop-signals.ts';

export async function run(args: ParsedArguments): Promise<number> {
  const host = textFlag(args, 'host') ?? '127.0.0.1';
  // Node would listen on every address.
  if (host === '') throw new UsageError('--host needs an address, such as 0.0.0.0');
  const wanted = numberFlag(args, 'port', 8090);
  if (!Number.isInteger(wanted) || wanted > 65_535)
    throw new UsageError('--port must be a whole number up to 65535');
  const folder = resolve(textFlag(args, 'data') ?? 'kubarium-classroom');
  const files = new PageFiles(builtPage(), readPacks(args.positional), bugAddressFlag(args));
  const store = await ClassStore.open(folder).catch((problem: unknown) => {
    throw new UsageError(`cannot use ${folder}: ${describeSystemError(problem)}`, 1);
  });

  const warned = new Set<string>();
  const warn = (problem: string): void => {
    if (!warned.has(problem)) console.error(`kubarium: ${problem}`);
    warned.add(problem);
  };
  for (const file of store.damaged) warn(`cannot read ${file}; that learner must join again`);
  let addresses: readonly string[] = [];
  const joinAddresses = () => addresses;
  const server = classroomServer({ host, store, files, joinAddresses, now: Date.now, warn });
  const port = await listen(server, { host, port: wanted, flag: 'port' });
  addresses = hostsInUrl(host).map((name) => `http://${name}:${port}/`);
  const boardAddress = await loopbackAddressOf(server, host, port);

  // Install the signal handlers before printing: a reader may send a signal at once.
  const interrupted = new Promise(onStopSignal);
  const count = store.learners.length;
  const lines = [
    ...addresses.map((address) => `join   ${address}`),
    `board  ${boardAddress}?board#secret=${store.secret}`,
    `data   ${folder} (${count} ${count === 1 ? 'learner' : 'learners'})`,
    isLoopback(host)
      ? 'Only this computer can join. For a class on the local network, add --host 0.0.0.0.'
      : 'Give learners the join address. Their connections are not encrypted. Open the board on this computer.',
    'Press Ctrl-C to stop.',
  ];
  console.log(lines.join('\n'));
  await interrupted;
  server.close();
  server.closeAllConnections();
  await store.flush();
  return 0;
}

/** Returns an address whose traffic stays on this computer, so that nobody can read the board's secret. */
async function loopbackAddressOf(server: Server, host: string, port: number): Promise<string> {
  if (isLoopback(host)) return `http://${hostInUrl(host)}:${port}/`;
  if (!isWildcard(host)) {
    const local = createServer((socket) => server.emit('connection', socket));
    await listen(local, { host: '127.0.0.1', port, flag: 'port' });
  }
  return `http://127.0.0.1:${port}/`;
}
