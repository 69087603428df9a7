/**
 * `ssh`: a shell or one command on another machine, with the messages of OpenSSH 9.2.
 *
 * Simplified (SSH): `ssh` does not verify host keys, and reads only `User` from `~/.ssh/config`.
 * The options `-l`, `-p` and `-t` work; others, such as `-i` and `-o`, are ignored.
 */
import { isPort } from './nc.ts';
import {
  type CloseReason,
  Inbox,
  type Process,
  type Program,
  select,
} from '../../../host/index.ts';
import { resolve } from '../../../host/net/resolver.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { parseArgs } from '../../command.ts';
import { type SshMessage, sshPort } from './sshd.ts';

const reasons: Readonly<Record<CloseReason, string>> = {
  closed: 'Connection closed',
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  timeout: 'Connection timed out',
  unreachable: 'No route to host',
};

const usage = 'usage: ssh [-t] [-l login_name] [-p port] destination [command [argument ...]]\n';

type ConnectionEvent =
  | { readonly type: 'opened' }
  | { readonly type: 'message'; readonly message: SshMessage }
  | { readonly type: 'closed'; readonly reason: CloseReason };

export const ssh: Program = {
  name: 'ssh',
  *main(process) {
    // Everything after the destination, including options, is the remote command.
    const at = destinationAt(process.args);
    const words = parseArgs(process.args.slice(0, at), { valued: 'lpioFJ' });
    const destination = process.args[at];
    if (destination === undefined) return fail(process, usage);
    const [, login, host = ''] = /^(?:(.*)@)?(.*)$/.exec(destination) ?? [];
    const ip = host === 'localhost' ? '127.0.0.1' : yield* resolve(process, host);
    if (ip === undefined) {
      return fail(process, `ssh: Could not resolve hostname ${host}: Name or service not known\n`);
    }
    const user = login ?? words.value('l') ?? configuredUser(process) ?? process.user;
    const command = process.args.slice(at + 1).join(' ');
    const port = Number(words.value('p') ?? sshPort);
    if (!isPort(port)) return fail(process, `Bad port '${words.value('p')}'\n`);
    const hasTty = process.tty !== undefined && (command === '' || words.has('t'));
    return yield* runSession(
      process,
      { host, ip, port },
      {
        type: 'open',
        user,
        key: keyOf(process),
        ...(command === '' ? {} : { command }),
        ...(hasTty ? { columns: process.tty?.columns ?? 80 } : {}),
      },
    );
  },
};

/** Returns the index of the first argument that is neither an option nor an option's value. */
function destinationAt(args: readonly string[]): number {
  let at = 1;
  while (args[at]?.startsWith('-')) at += /^-[lpioFJ]$/.test(args[at] ?? '') ? 2 : 1;
  return at;
}

const configuredUser = ({ files, env }: Process): string | undefined =>
  /^\s*User\s+(\S+)/m.exec(files.read(`${env['HOME'] ?? '/root'}/.ssh/config`) ?? '')?.[1];

const keyOf = ({ files, env }: Process): string =>
  files.read(`${env['HOME'] ?? '/root'}/.ssh/id_ed25519.pub`)?.trim() ?? '';

function fail(process: Process, text: string): number {
  process.printError(text);
  return 255;
}

function* runSession(
  process: Process,
  { host, ip, port }: { host: string; ip: string; port: number },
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
  );
  const send = (message: SshMessage) => connection.send(message, 'ssh');
  const isShell = open.columns !== undefined;
  if (isShell) {
    process.trap = (signal) => {
      if (signal === 'SIGINT') send({ type: 'interrupt' });
      return signal === 'SIGINT';
    };
  }
  let isConnected = false;
  let isReading = true;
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
    } else if (event.type === 'closed') {
      if (!isConnected) {
        const reason = reasons[event.reason];
        return fail(process, `ssh: connect to host ${host} port ${port}: ${reason}\n`);
      }
      const lost = `Connection to ${host} closed by remote host.\n`;
      return fail(process, `${lost}${isShell ? `Connection to ${host} closed.\n` : ''}`);
    } else {
      const code = handleMessage(process, event.message, { host, user: open.user, isShell });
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
