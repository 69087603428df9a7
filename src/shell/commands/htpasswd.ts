/**
 * htpasswd of the package apache2-utils, with the messages of Apache 2.4.
 *
 * Simplified (Other commands): `htpasswd` and `openssl passwd` show a password while you type it.
 */
import { type Process, normalizePath, take } from '../../host/index.ts';
import { refuseNotSimulated } from '../../host/processes/options.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { bcrypt, maxBcryptCost } from '../../lib/hashes/bcrypt.ts';
import { cryptLetters, md5Crypt, shaHash, verifyPassword } from '../../lib/hashes/password-hash.ts';
import { type ParsedArgs, command, failWith, splitLines } from '../command.ts';

const usage = `Usage:
\thtpasswd [-cimB25dpsDv] [-C cost] [-r rounds] passwordfile username
\thtpasswd -b[cmB25dpsDv] [-C cost] [-r rounds] passwordfile username password

\thtpasswd -n[imB25dps] [-C cost] [-r rounds] username
\thtpasswd -nb[mB25dps] [-C cost] [-r rounds] username password
`;

export const randomSalt = ({ random }: Process, length: number): string =>
  Array.from({ length }, () => cryptLetters[random.below(64)]).join('');

/** Reads a line for each prompt, and returns the lines. */
export function* readPasswords(process: Process, prompts: readonly string[]): Coroutine<string[]> {
  const lines: string[] = [];
  for (const [i, prompt] of prompts.entries()) {
    process.printError(prompt);
    if (lines.length <= i) lines.push(...splitLines((yield* take(process.stdin)) ?? '\n'));
  }
  return lines.slice(0, prompts.length);
}

export const htpasswd = command(
  'htpasswd',
  { simulated: 'c n b i m B C= s p D v', counts: 'C', stopsAtOperand: true },
  function* (process, words) {
    const say = (text: string, status = 0) => {
      process.printError(`${text}\n`);
      return status;
    };
    const operands = words.has('n') ? ['', ...words.operands] : words.operands;
    const [file = '', user = '', given] = operands;
    if (operands.length !== (words.has('b') ? 3 : 2)) return say(usage.trimEnd(), 2);
    if (user.includes(':')) return failWith(process, "username contains illegal character ':'", 6);
    const cost = Number(words.value('C') ?? 5);
    if (cost < 4 || cost > 17)
      return failWith(process, 'Unable to encode with bcrypt: Invalid argument', 3);
    if (cost > maxBcryptCost) return refuseNotSimulated(process, `a cost above ${maxBcryptCost}`);
    const path = normalizePath(file, process.cwd);
    const text = words.has('c') || words.has('n') ? '' : process.files.read(path);
    if (text === undefined)
      return failWith(process, `cannot modify file ${file}; use '-c' to create it`);
    const lines = splitLines(text);
    const at = lines.findIndex((line) => line.startsWith(`${user}:`));
    if (at < 0 && (words.has('D') || words.has('v')))
      return say(`User ${user} not found`, words.has('v') ? 6 : 0);
    const save = (changed: readonly string[], verb: string) =>
      process.files.write(path, changed.map((line) => `${line}\n`).join('')) === undefined
        ? say(`${verb} password for user ${user}`)
        : failWith(process, `cannot create file ${file}`);
    if (words.has('D')) return save(lines.toSpliced(at, 1), 'Deleting');
    const typed = given === undefined ? yield* readPasswords(process, promptsOf(words)) : [given];
    const [password = '', again = password] = typed;
    if (password !== again) return failWith(process, 'password verification error', 3);
    if (words.has('v')) {
      const result = verifyPassword(password, lines[at]?.split(':')[1] ?? '');
      if (result === true) return say(`Password for user ${user} correct.`);
      return say(result || 'password verification failed', 3);
    }
    const entry = `${user}:${hashOf(process, words, password, cost)}`;
    if (!words.has('n'))
      return at < 0 ? save([...lines, entry], 'Adding') : save(lines.with(at, entry), 'Updating');
    process.print(`${entry}\n\n`);
    return 0;
  },
);

function promptsOf(words: ParsedArgs): string[] {
  if (words.has('i')) return [''];
  return words.has('v') ? ['Enter password: '] : ['New password: ', 'Re-type new password: '];
}

// oxlint-disable-next-line max-params -- a password and the options of its hash
function hashOf(process: Process, words: ParsedArgs, password: string, cost: number): string {
  if (words.has('B')) return bcrypt(password, randomSalt(process, 22), cost);
  if (words.has('s')) return shaHash(password);
  if (!words.has('p')) return md5Crypt(password, randomSalt(process, 8), '$apr1$');
  process.printError(
    'Warning: storing passwords as plain text might just not work on this platform.\n',
  );
  return password;
}
