/**
 * `ssh`: a shell or one command on another machine, with the messages of OpenSSH 9.2.
 *
 * Simplified (SSH): `ssh` does not verify host keys, and reads only `User` from `~/.ssh/config`.
 * It forwards ports with `-L` and `-D`, but not `-R`, and has no jump hosts. Only kubectl speaks SOCKS5.
 */
import { isPort } from './nc.ts';
import {
  type CloseReason,
  Inbox,
  type Process,
  select,
  normalizePath,
} from '../../../host/index.ts';
import { resolve } from '../../../host/net/resolver.ts';
import { screenOf } from '../../../host/terminals/terminal.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { command, notSimulatedError, type ParsedArgs } from '../../command.ts';
import { type SshMessage, sshPort } from './sshd.ts';
import { noteOption, readOptions } from '../../../host/processes/options.ts';
import { closeMessages, type Forward, LocalChannels, parseForward } from './ssh-forwarding.ts';

const usage = 'usage: ssh [-t] [-l login_name] [-p port] destination [command [argument ...]]\n';

type ConnectionEvent =
  | { readonly type: 'opened' }
  | { readonly type: 'message'; readonly message: SshMessage }
  | { readonly type: 'closed'; readonly reason: CloseReason };

const options = {
  simulated: 'D= i= l= L= n N o= p= q t T',
  noEffect: '4 a C k x',
  noted: 'A c= e= F=/dev/null K m= v X Y',
  stopsAtOperand: true,
  unknown: (written: string) => `unknown option -- ${written[1]}\n${usage.trimEnd()}`,
};

/** Reads the values of `-o`, by lower-case name. The first value of a name wins. Throws a UsageError. */
function readSettings(given: readonly string[]): ReadonlyMap<string, string> {
  const settings = new Map<string, string>();
  for (const text of given.toReversed()) {
    const [name = '', value = ''] = text.split(/[= ]+(.*)/);
    const isSimulated = /^(ConnectTimeout|IdentityFile|Port|User)$/i.test(name);
    const hasNoEffect =
      /^(BatchMode|CheckHostIP|Compression|ForwardAgent|GSSAPIAuthentication|IdentitiesOnly|LogLevel|PasswordAuthentication|ServerAlive(Interval|CountMax)|StrictHostKeyChecking|TCPKeepAlive|(Global|User)KnownHostsFile)$/i.test(
        name,
      );
    if (!isSimulated && !hasNoEffect) throw notSimulatedError(`-o ${name}`, 255);
    settings.set(name.toLowerCase(), value);
  }
  return settings;
}

export const ssh = command('ssh', options, function* (process, { operands, noted }) {
  const [destination, ...rest] = operands;
  if (destination === undefined) return fail(process, usage);
  // Options may also follow the destination.
  const before = process.args.slice(1, -operands.length);
  const words = readOptions(process, options, [...before, ...rest]);
  if (typeof words === 'number') return words;
  for (const written of words.noted.slice(noted.length)) noteOption(process, written);
  const settings = readSettings(words.values('o'));
  const [, login, host = ''] = /^(?:(.*)@)?(.*)$/.exec(destination) ?? [];
  const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
  if (ip === undefined) {
    return fail(process, `ssh: Could not resolve hostname ${host}: Name or service not known\n`);
  }
  const user =
    login ?? words.value('l') ?? settings.get('user') ?? configuredUser(process) ?? process.user;
  const line = words.operands.join(' ');
  const portText = words.value('p') ?? settings.get('port');
  const port = Number(portText ?? sshPort);
  if (!isPort(port)) return fail(process, `Bad port '${portText}'\n`);
  const forwards: Forward[] = [];
  for (const [option, kind] of [
    ['D', 'dynamic'],
    ['L', 'local'],
  ] as const) {
    for (const text of words.values(option)) {
      const forward = parseForward(option, text);
      if (forward === undefined)
        return fail(process, `Bad ${kind} forwarding specification '${text}'\n`);
      forwards.push(forward);
    }
  }
  const hasTty =
    process.tty !== undefined &&
    !words.has('N') &&
    !words.has('T') &&
    (line === '' || words.has('t'));
  return yield* runSession(
    process,
    { host, ip, port, words, forwards, timeoutMs: Number(settings.get('connecttimeout')) * 1000 },
    {
      type: 'open',
      user,
      key: keyOf(process, words.value('i') ?? settings.get('identityfile')),
      ...(words.has('N') && { runsNothing: true }),
      // `minikube ssh` logs in as another user, to run the user's own commands.
      ...(!process.isUsers && user === 'root' && { isAutomatic: true }),
      ...(line === '' ? {} : { command: line }),
      ...(hasTty ? { columns: process.tty?.columns ?? 80, screen: screenOf(process) } : {}),
    },
  );
});

const configuredUser = ({ files, env }: Process): string | undefined =>
  /^\s*User\s+(\S+)/m.exec(files.read(`${env['HOME'] ?? '/root'}/.ssh/config`) ?? '')?.[1];

/** Returns the public key of an identity file. Falls back to the user's default key. */
function keyOf(process: Process, identity: string | undefined): string {
  const { files, env, cwd } = process;
  const path = identity === undefined ? undefined : normalizePath(identity, cwd);
  if (path !== undefined && files.stat(path) === undefined)
    process.printError(
      `Warning: Identity file ${identity} not accessible: No such file or directory.\n`,
    );
  const own = path === undefined ? undefined : files.read(`${path}.pub`);
  return (own ?? files.read(`${env['HOME'] ?? '/root'}/.ssh/id_ed25519.pub`))?.trim() ?? '';
}

function fail(process: Process, text: string): number {
  process.printError(text);
  return 255;
}

interface Target {
  readonly host: string;
  readonly ip: string;
  readonly port: number;
  readonly words: ParsedArgs;
  readonly forwards: readonly Forward[];
  /** The timeout for connecting, or NaN for the default. */
  readonly timeoutMs: number;
}

function* runSession(
  process: Process,
  { host, ip, port, words, forwards, timeoutMs }: Target,
  open: SshMessage & { type: 'open' },
): Coroutine<number> {
  const inbox = new Inbox<ConnectionEvent>();
  const connection = process.net.connect(
    process,
    { ip, port },
    {
      opened: () => inbox.push({ type: 'opened' }),
      received: (payload) => inbox.push({ type: 'message', message: payload as SshMessage }),
      closed: (reason) => inbox.push({ type: 'closed', reason }),
    },
    timeoutMs > 0 ? { timeoutMs } : undefined,
  );
  const send = (message: SshMessage) => connection.send(message, 'ssh');
  const channels = new LocalChannels(process, send);
  const isShell = open.columns !== undefined;
  if (isShell) {
    process.trap = (signal) => {
      if (signal === 'SIGINT') send({ type: 'interrupt' });
      if (signal === 'SIGHUP' && process.tty?.isHungUp && connection.isOpen)
        send({ type: 'hang-up' });
      return signal === 'SIGINT';
    };
  }
  let isConnected = false;
  let isReading = !words.has('n') && !words.has('N');
  for (;;) {
    const found = yield* select(isConnected && isReading ? [inbox, process.stdin] : [inbox]);
    if (found?.index === 1) {
      const text = found.value as string | undefined;
      isReading = text !== undefined && (isShell || text !== '');
      send(isReading ? { type: 'input', text: text ?? '' } : { type: 'end-of-input' });
      continue;
    }
    const event = found?.value as ConnectionEvent;
    if (event.type === 'opened') {
      isConnected = true;
      send(open);
      for (const forward of forwards) channels.listen(forward);
      if (!isReading) send({ type: 'end-of-input' });
    } else if (event.type === 'closed') {
      if (!isConnected) {
        const reason = closeMessages[event.reason];
        if (words.has('q')) return 255;
        return fail(process, `ssh: connect to host ${host} port ${port}: ${reason}\n`);
      }
      const lost = `Connection to ${host} closed by remote host.\n`;
      return fail(process, `${lost}${isShell ? `Connection to ${host} closed.\n` : ''}`);
    } else if ('channel' in event.message) {
      channels.receive(event.message);
    } else {
      const code = handleMessage(process, event.message, {
        host,
        user: open.user,
        isShell: isShell && !words.has('q'),
      });
      if (code === undefined) continue;
      connection.close();
      return code;
    }
  }
}

/** Handles a message from the server. Returns the exit code if it ends the session. */
function handleMessage(
  process: Process,
  message: SshMessage,
  { host, user, isShell }: { host: string; user: string; isShell: boolean },
): number | undefined {
  switch (message.type) {
    case 'stdout':
      process.print(message.text);
      return undefined;
    case 'stderr':
      process.printError(message.text);
      return undefined;
    case 'exit':
      if (isShell) process.printError(`Connection to ${host} closed.\n`);
      return message.code;
    case 'denied':
      return fail(process, `${user}@${host}: Permission denied (publickey).\n`);
    default:
      return undefined;
  }
}
