/** `exportfs`: builds the server's export table from /etc/exports and its operands. */
import { type Process, normalizePath } from '../../host/index.ts';
import { isIp, parseCidr } from '../../host/net/address.ts';
import { addressInHosts } from '../../host/net/resolver.ts';
import {
  accessOf,
  activeExportsPath,
  choiceOf,
  clientKindOf,
  type Export,
  formatExports,
  inMatchOrder,
  nobodyId,
  optionError,
  optionValue,
  parseExports,
  readActiveExports,
  subtreeWarningMark,
} from '../../host/nfs/exports.ts';
import { realPath } from '../../host/nfs/server.ts';
import { exportSettings, writeModes } from '../../host/nfs/settings.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { claimRoot } from '../../host/permissions/privileges.ts';
import { command, failWith, type ParsedArgs } from '../../shell/command.ts';
import { settingsOf } from './option-lists.ts';

const nameOf = ({ client, path }: Export): string => `${client}:${path}`;

/** One run of the command, with the table that it builds. */
class TableEdit {
  status = 0;
  readonly table: Map<string, Export>;
  private readonly process: Process;
  private readonly isVerbose: boolean;

  constructor(process: Process, exports: readonly Export[], isVerbose: boolean) {
    this.process = process;
    this.isVerbose = isVerbose;
    this.table = new Map(exports.map((one) => [nameOf(one), one]));
  }

  fail(message: string): void {
    this.status = failWith(this.process, message);
  }

  /** Returns the exports of /etc/exports and /etc/exports.d. */
  readFiles(): readonly Export[] {
    const { files } = this.process;
    const more = (files.list('/etc/exports.d') ?? []).filter((name) => name.endsWith('.exports'));
    const isRedHat = files.stat('/etc/redhat-release') !== undefined;
    const found = new Map<string, Export>();
    for (const file of ['/etc/exports', ...more.map((name) => `/etc/exports.d/${name}`)]) {
      const { exports, messages, hasFailed } = parseExports(files.read(file) ?? '', file);
      for (const message of messages)
        if (!isRedHat || !message.includes(subtreeWarningMark)) failWith(this.process, message);
      if (hasFailed) this.status = 1;
      for (const one of exports) {
        const name = nameOf(one);
        if (!found.has(name)) found.set(name, one);
        else
          for (const line of ['duplicated export entries:', `\t${name}`, `\t${name}`])
            this.fail(line);
      }
    }
    return inMatchOrder([...found.values()]);
  }

  add(given: Export): void {
    const { process } = this;
    const problem = clientProblem(process, given.client);
    if (problem !== undefined) return this.fail(problem);
    const one = { ...given, path: realPath(process.files, given.path) };
    if (this.isVerbose) process.print(`exporting ${nameOf(one)}\n`);
    const type = given.path.startsWith('/') ? process.files.stat(one.path)?.type : undefined;
    if (type === undefined) this.fail(`Failed to stat ${given.path}: No such file or directory`);
    else if (type !== 'directory')
      this.fail(`${one.path} is not a directory. Remote access will fail`);
    if (given.path.startsWith('/')) this.table.set(nameOf(one), one);
  }

  remove(name: string): void {
    if (!this.table.delete(name)) this.fail(`Could not find '${name}' to unexport.`);
    else if (this.isVerbose) this.process.print(`unexporting ${name}\n`);
  }
}

function clientProblem(process: Process, client: string): string | undefined {
  const [network = '', mask = ''] = client.split('/');
  const kind = clientKindOf(client);
  if (kind === 'host')
    return isIp(client) || addressInHosts(process, client)
      ? undefined
      : `Failed to resolve ${client}`;
  if (kind !== 'network') return undefined;
  if (!isIp(network)) return `Invalid IP address ${network}`;
  return isIp(mask) || parseCidr(client) ? undefined : `Invalid prefix \`${mask}' for ${network}`;
}

/** Returns all of an export's options, with the defaults. */
function formatOptions(one: Export): string {
  const { uid, gid } = accessOf(one).anonymous;
  const fsid = optionValue(one.options, 'fsid');
  return [
    choiceOf(one, ...writeModes),
    choiceOf(one, 'wdelay', 'no_wdelay'),
    choiceOf(one, 'hide', 'nohide'),
    one.options.includes('crossmnt') && 'crossmnt',
    choiceOf(one, 'no_subtree_check', 'subtree_check') !== 'subtree_check' && 'no_subtree_check',
    fsid !== undefined && `fsid=${fsid}`,
    uid !== nobodyId && `anonuid=${uid}`,
    gid !== nobodyId && `anongid=${gid}`,
    `sec=${optionValue(one.options, 'sec') ?? 'sys'}`,
    choiceOf(one, 'ro', 'rw'),
    choiceOf(one, 'secure', 'insecure'),
    choiceOf(one, 'root_squash', 'no_root_squash'),
    choiceOf(one, 'no_all_squash', 'all_squash'),
  ]
    .filter(Boolean)
    .join(',');
}

function formatLine(one: Export, { has }: ParsedArgs): string {
  const { path, client } = one;
  if (has('s')) return `${path}  ${client}(${formatOptions(one)})\n`;
  const head = path.length > 14 ? `${path}\n\t\t` : `${path.padEnd(14)}\t`;
  return `${head}${client === '*' ? '<world>' : client}${has('v') ? `(${formatOptions(one)})` : ''}\n`;
}

function editOperand(
  edit: TableEdit,
  operand: string,
  words: ParsedArgs,
  listed: readonly Export[],
): void {
  const [, host, directory] = /^([^:]*):(\/.*)$/s.exec(operand) ?? [];
  if (directory === undefined)
    return edit.fail(`Invalid ${words.has('u') ? 'un' : ''}exporting option: ${operand}`);
  const one = { client: host || '*', path: normalizePath(directory), options: [] };
  if (words.has('u')) return edit.remove(nameOf(one));
  const given = words.value('o')?.split(',').filter(Boolean) ?? [];
  const error = optionError(given, 'command line:0');
  const known = listed.find((other) => nameOf(other) === nameOf(one))?.options ?? [];
  if (error === undefined) edit.add({ ...one, options: [...known, ...given] });
  else edit.fail(error);
}

export const exportfs = command(
  'exportfs',
  { simulated: 'a i o= r s u v', noEffect: 'f' },
  function* (process, words) {
    const { has, operands } = words;
    const { files } = process;
    const isAll = has('a') || has('r');
    if (isAll && operands.length > 0)
      return failWith(process, 'extra arguments are not permitted with -a or -r');
    if (has('r') && has('u')) return failWith(process, '-r and -u are incompatible');
    if (!claimRoot(process)) {
      const lock = 'could not open /var/lib/nfs/.etab.lock for locking';
      return failWith(process, `${lock}: errno 13 (Permission denied)`);
    }
    const active = readActiveExports(files);
    if (!isAll && operands.length === 0) {
      for (const one of has('f') ? [] : inMatchOrder(active)) process.print(formatLine(one, words));
      return 0;
    }
    const edit = new TableEdit(process, has('r') || (isAll && has('u')) ? [] : active, has('v'));
    const listed = has('u') || has('i') ? [] : edit.readFiles();
    if (isAll && has('v') && !has('u') && listed.length === 0)
      failWith(process, 'No file systems exported!');
    for (const one of isAll ? listed : []) edit.add(one);
    for (const operand of operands) editOperand(edit, operand, words, listed);
    const exports = [...edit.table.values()];
    reportNotSimulated(
      process,
      exportSettings,
      settingsOf(exports.flatMap(({ options }) => options)),
    );
    files.write(activeExportsPath, formatExports(exports));
    return edit.status;
  },
);
