/**
 * `lsof`: the directories, output files and sockets that processes have open.
 *
 * Simplified (Network tools): `lsof` lists working directories, redirected output and IPv4 sockets,
 * with numeric addresses. It has no devices, sizes or inode numbers, and takes no file names.
 */
import type { Endpoint, Process } from '../../../host/index.ts';
import { anyAddress } from '../../../host/net/bind.ts';
import { stackOf } from '../../../host/net/stack.ts';
import { command, notSimulatedError, type ParsedArgs } from '../../command.ts';
import { isOwnedBy, shortName, visibleProcesses } from '../ps.ts';
import { netNamespaceOf, visiblePidOf } from './net-command.ts';

interface Socket {
  readonly owner: Process;
  readonly protocol: 'TCP' | 'UDP';
  /** The local end, and the remote one if it is connected. */
  readonly ends: readonly Endpoint[];
  readonly state?: string;
}

interface OpenFile {
  readonly owner: Process;
  readonly descriptor: string;
  readonly type: 'DIR' | 'REG' | 'IPv4';
  readonly name: string;
  readonly socket?: Socket;
}

type Selector = (file: OpenFile) => boolean;

/** Returns the sockets in the viewer's network namespace. */
function socketsOf(viewer: Process): Socket[] {
  const net = netNamespaceOf(viewer);
  const sockets: Socket[] = [];
  for (const { owner, ip, port } of net.listening)
    sockets.push({ owner, protocol: 'TCP', ends: [{ ip, port }], state: 'LISTEN' });
  for (const { owner, port } of net.datagramSockets)
    sockets.push({ owner, protocol: 'UDP', ends: [{ ip: anyAddress, port }] });
  for (const { namespace, owner, local, remote, state } of stackOf(viewer).allConnections) {
    const name = state.startsWith('open') ? 'ESTABLISHED' : state === 'synSent' && 'SYN_SENT';
    if (namespace === net && name)
      sockets.push({ owner, protocol: 'TCP', ends: [local, remote], state: name });
  }
  return sockets;
}

const socketName = ({ ends, state }: Socket): string =>
  ends.map(({ ip, port }) => `${ip === anyAddress ? '*' : ip}:${port}`).join('->') +
  (state ? ` (${state})` : '');

const openFilesOf = (owner: Process, sockets: readonly Socket[]): OpenFile[] => [
  { owner, descriptor: 'cwd', type: 'DIR', name: owner.cwd },
  { owner, descriptor: 'rtd', type: 'DIR', name: '/' },
  ...[owner.stdout, owner.stderr].flatMap(({ file }, i): OpenFile[] =>
    file === undefined ? [] : [{ owner, descriptor: `${i + 1}w`, type: 'REG', name: file }],
  ),
  ...sockets
    .filter((socket) => socket.owner === owner)
    .map((socket, i): OpenFile => ({
      owner,
      descriptor: `${i + 3}u`,
      type: 'IPv4',
      name: socketName(socket),
      socket,
    })),
];

/** Parses the value of `-i`: `[4][PROTOCOL][@ADDRESS][:PORTS]`. */
function addressSelector(text: string): Selector {
  const [whole, protocol, address, ports] =
    /^4?(TCP|UDP)?(?:@([\d.]+))?(?::([\d,-]+))?$/.exec(text.toUpperCase()) ?? [];
  if (whole === undefined) throw notSimulatedError(`-i ${text}`);
  const ranges = ports?.split(',').map((range) => range.split('-').map(Number));
  const matches = ({ ip, port }: Endpoint): boolean =>
    (address ?? ip) === ip &&
    (ranges?.some(([from = 0, to = from]) => from <= port && port <= to) ?? true);
  return ({ socket }) =>
    socket !== undefined &&
    (protocol ?? socket.protocol) === socket.protocol &&
    socket.ends.some(matches);
}

/** Returns the selection of the options. A file must match one of them, or with `-a` all. */
function selectorOf(viewer: Process, words: ParsedArgs): Selector {
  const parsers: Readonly<Record<string, (value: string) => Selector>> = {
    i: addressSelector,
    p:
      (pids) =>
      ({ owner }) =>
        pids.split(',').includes(String(owner.pidFor(viewer))),
    c:
      (start) =>
      ({ owner }) =>
        shortName(owner).startsWith(start),
    u:
      (users) =>
      ({ owner }) =>
        isOwnedBy(owner, users),
  };
  const groups = Object.entries(parsers)
    .filter(([option]) => words.has(option))
    .map(([option, parse]) => words.values(option).map(parse));
  const state = words.value('s')?.slice('TCP:'.length);
  return (file) => {
    if (state !== undefined && (file.socket?.state ?? state) !== state) return false;
    const matches = (group: readonly Selector[]): boolean => group.some((selects) => selects(file));
    return words.has('a') || groups.length === 0 ? groups.every(matches) : groups.some(matches);
  };
}

function formatTable(viewer: Process, files: readonly OpenFile[]): string {
  const head = ['COMMAND', 'PID', 'USER', 'FD', 'TYPE', 'DEVICE', 'SIZE/OFF', 'NODE', 'NAME'];
  const rows = [
    head,
    ...files.map(({ owner, descriptor, type, socket, name }) => [
      shortName(owner).slice(0, 9),
      String(owner.pidFor(viewer)),
      owner.user,
      descriptor,
      type,
      '-',
      socket ? '0t0' : '-',
      socket?.protocol ?? '-',
      name,
    ]),
  ];
  const widths = head
    .slice(0, -1)
    .map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)));
  const pad = (cell: string, i: number): string =>
    i === 0 ? cell.padEnd(widths[i] ?? 0) : cell.padStart(widths[i] ?? 0);
  return rows.map((row) => `${row.map(pad).join(' ')}\n`).join('');
}

/** Attaches the optional value of `-i`, which may be the next word. */
function attachAddresses(args: readonly string[]): string[] {
  const words: string[] = [];
  for (const word of args) {
    const isAddress = /^-[anPtw]*i$/.test(words.at(-1) ?? '') && !word.startsWith('-');
    words.push(isAddress ? `${words.pop()}${word}` : word);
  }
  return words;
}

export const lsof = command(
  'lsof',
  {
    simulated: 'a c= i=? p= s=TCP:LISTEN|TCP:ESTABLISHED t u=',
    noEffect: 'n P w',
    normalize: attachAddresses,
  },
  function* (process, words) {
    if (words.operands.length > 0) throw notSimulatedError('a search by file name');
    if (process.args.some((word) => word.includes('^')))
      throw notSimulatedError('an exclusion with ^');
    const sockets = socketsOf(process);
    const files = visibleProcesses(process)
      .filter((owner) => visiblePidOf(owner, process) !== undefined)
      .flatMap((owner) => openFilesOf(owner, sockets))
      .filter(selectorOf(process, words));
    if (files.length === 0) return 1;
    const pids = new Set(files.map(({ owner }) => `${owner.pidFor(process)}\n`));
    process.print(words.has('t') ? [...pids].join('') : formatTable(process, files));
    if (!words.has('i') && !words.has('t'))
      process.printError('kubarium: lsof lists only directories, redirected output and sockets\n');
    return 0;
  },
);
