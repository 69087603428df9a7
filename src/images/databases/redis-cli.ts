/** `redis-cli`. */
import { Inbox, type Process, type Program, sleep, take } from '../../host/index.ts';
import { resolve } from '../../host/net/resolver.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { parseOptions, type ParsedOptions, refuseOption } from '../options.ts';
import { splitWords } from './redis-configuration.ts';
import { redisCliFlags } from './redis-settings.ts';
import { noteLimit } from '../../host/notes/limit-notes.ts';

const letters = `h=host p=port a=pass u=uri n=db e=exit-on-error c=cluster-mode v=version s=socket r=repeat
  i=interval t=timeout x=stdin d=delimiter D=delimiter 2=resp2 3=resp3`;

const uriPattern = /^redis:\/\/(?:(?:[^:@]*:)?([^@]*)@)?([^:/]+)(?::(\d+))?/;

/** Sends a command and returns its reply, or undefined if the connection is closed. */
type CommandSender = (words: readonly string[]) => Coroutine<string | undefined>;

export const redisCli = (version: string): Program => ({
  name: 'redis-cli',
  *main(process) {
    const options = parseOptions(process.args.slice(1), {
      flags: redisCliFlags,
      letters,
      stopsAtOperand: true,
    });
    if (options.invalid !== undefined) {
      process.printError(`Unrecognized option or bad number of args for: '${options.invalid}'\n`);
      return 1;
    }
    if (options.notSimulated !== undefined) return refuseOption(process, options.notSimulated);
    if (options.has('version')) {
      process.print(`redis-cli ${version}\n`);
      return 0;
    }
    const [, secret = options.value('pass'), uriHost, uriPort] =
      uriPattern.exec(options.value('uri') ?? '') ?? [];
    if (secret !== undefined && !options.has('no-auth-warning')) {
      process.printError(
        "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
      );
    }
    const host = uriHost ?? options.value('host') ?? '127.0.0.1';
    const port = Number(uriPort ?? options.value('port') ?? 6379);
    const call = yield* connect(process, host, port);
    if (typeof call === 'string') {
      process.printError(`Could not connect to Redis at ${host}:${port}: ${call}\n`);
      return 1;
    }
    const password = secret ?? process.env['REDISCLI_AUTH'];
    const reply = password === undefined ? 'OK' : ((yield* call(['auth', password])) ?? '');
    if (reply !== 'OK') process.printError(`${reply.replace('(error) ', 'AUTH failed: ')}\n`);
    return options.operands.length === 0
      ? yield* runLines(process, options, `${host}:${port}> `, call)
      : printReply(process, options, yield* call(options.operands));
  },
});

/** Returns the reason if there is no connection. */
function* connect(process: Process, host: string, port: number): Coroutine<CommandSender | string> {
  const ip = yield* resolve(process, host);
  if (ip === undefined) return 'Name or service not known';
  const replies = new Inbox<string>();
  let failure = 'Connection refused';
  const connection = process.net.connect(
    process,
    { ip, port },
    {
      opened: () => replies.push(''),
      received: (payload) => replies.push(String(payload)),
      closed: (reason) => {
        if (reason === 'timeout') failure = 'Connection timed out';
        if (reason === 'unreachable') failure = 'No route to host';
        replies.close();
      },
    },
    { timeoutMs: 5_000 },
  );
  const opened = yield* take(replies);
  yield* sleep(0);
  if (opened === undefined) return failure;
  return function* (words) {
    connection.send({ type: 'redis', words }, words.join(' '));
    return yield* take(replies);
  };
}

/** Prints a reply and returns the exit code. An error reply is a failure only with `-e`. */
function printReply(process: Process, options: ParsedOptions, reply: string | undefined): number {
  if (reply === undefined) {
    process.printError('Error: Server closed the connection\n');
    return 1;
  }
  const isError = reply.startsWith('(error)');
  if (isError && options.has('exit-on-error')) {
    process.printError(`${rawOf(reply)}\n`);
    return 1;
  }
  const isRaw = options.has('raw') || (process.tty === undefined && !options.has('no-raw'));
  if (isError) noteLimit(process, rawOf(reply));
  process.print(isRaw ? `${rawOf(reply)}\n${isError ? '\n' : ''}` : `${reply}\n`);
  return 0;
}

/** Formats a reply for output that is not a terminal: values without their type markers. */
const rawOf = (reply: string): string =>
  reply
    .split('\n')
    .map((line) =>
      line
        .replace(/^\d+\) /, '')
        .replace(/^"(.*)"$/, '$1')
        .replace(/^\((integer|error)\) /, '')
        .replace(/^\((nil|empty array)\)$/, ''),
    )
    .join('\n');

/** Runs the commands on standard input, with a prompt on a terminal. */
function* runLines(
  process: Process,
  options: ParsedOptions,
  prompt: string,
  call: CommandSender,
): Coroutine<number> {
  for (;;) {
    if (process.tty !== undefined) process.print(prompt);
    const text = yield* take(process.stdin);
    if (text === undefined || text === '') return 0;
    for (const words of text.split('\n').map(splitWords)) {
      if (words.length === 0) continue;
      if (/^(exit|quit)$/i.test(words[0] ?? '')) return 0;
      if (printReply(process, options, yield* call(words)) !== 0) return 1;
    }
  }
}
