/**
 * `kubectl config set-cluster`, `set-credentials`, `set-context`. The rules are those of kubectl
 * pkg/cmd/config.
 */
import { encodeBase64 } from '../../../lib/formats/base64.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { normalizePath } from '../../../host/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { cmdError } from '../errors.ts';
import { configHelp } from '../help/config.ts';
import { type ListName, saveConfig } from '../kubeconfig-file.ts';
import { helpError, loadLenient } from './config-shared.ts';

const { children } = configHelp;

type Value = Record<string, Json>;

/** Edits or creates an entry. Returns whether it already existed. */
function editEntry(
  context: Context,
  list: ListName,
  name: string,
  edit: (value: Value) => void,
): boolean {
  const before = loadLenient(context);
  const old = before[list].find((entry) => entry.name === name);
  const value = { ...old?.value } as Value;
  edit(value);
  const entry = { ...old, name, value };
  saveConfig(context.process, context.flags.kubeconfig, {
    before,
    after: { ...before, [list]: [...before[list].filter((one) => one !== old), entry] },
  });
  return old !== undefined;
}

/** Copies the flags that were set into an entry. */
function copy(
  value: Value,
  flags: { readonly changed: ReadonlySet<string> },
  names: readonly string[],
): void {
  const given = flags as unknown as JsonObject;
  for (const name of names) if (flags.changed.has(name)) value[name] = given[name] ?? null;
}

/** Sets a file's path, or with `--embed-certs` its contents. */
function setFile(
  { process }: Context,
  value: Value,
  name: string,
  { path, embeds }: { path: string; embeds: boolean },
): void {
  const whole = path === '' ? '' : normalizePath(path, process.cwd);
  if (embeds) {
    value[`${name}-data`] = encodeBase64(process.files.read(whole) ?? '');
    delete value[name];
    return;
  }
  value[name] = whole;
  if (path !== '') delete value[`${name}-data`];
}

function checkFile({ process }: Context, name: string, path: string): void {
  if (path === '' || process.files.stat(normalizePath(path, process.cwd)) !== undefined) return;
  throw cmdError(`could not stat ${name} file ${path}: stat ${path}: no such file or directory`);
}

// oxlint-disable-next-line require-yield -- files only
export const setCluster = command(children['set-cluster'], function* (context, { args }, flags) {
  const [name] = args;
  if (name === undefined || args.length > 1)
    throw helpError(context, children['set-cluster'], args);
  const path = flags['certificate-authority'];
  const embeds = flags['embed-certs'];
  if (name === '') throw cmdError('you must specify a non-empty cluster name');
  if (flags['insecure-skip-tls-verify'] && path !== '') {
    throw cmdError('you cannot specify a certificate authority and insecure mode at the same time');
  }
  if (embeds) {
    if (path === '') throw cmdError('you must specify a --certificate-authority to embed');
    checkFile(context, 'certificate-authority', path);
  }
  editEntry(context, 'clusters', name, (value) => {
    copy(value, flags, ['server', 'tls-server-name', 'insecure-skip-tls-verify', 'proxy-url']);
    if (flags['insecure-skip-tls-verify']) {
      delete value['certificate-authority'];
      delete value['certificate-authority-data'];
    }
    if (!flags.changed.has('certificate-authority')) return;
    setFile(context, value, 'certificate-authority', { path, embeds });
    if (path !== '') delete value['insecure-skip-tls-verify'];
  });
  context.print(`Cluster ${JSON.stringify(name)} set.\n`);
});

// oxlint-disable-next-line require-yield -- files only
export const setContext = command(children['set-context'], function* (context, { args }, flags) {
  if (args.length > 1) throw helpError(context, children['set-context'], args);
  const [given = ''] = args;
  if (given === '' && !flags.current)
    throw cmdError('you must specify a non-empty context name or --current');
  if (given !== '' && flags.current)
    throw cmdError('you cannot specify both a context name and --current');
  const name = flags.current ? loadLenient(context).currentContext : given;
  if (name === '') throw cmdError('no current context is set');
  const isOld = editEntry(context, 'contexts', name, (value) =>
    copy(value, flags, ['cluster', 'user', 'namespace']),
  );
  context.print(`Context ${JSON.stringify(name)} ${isOld ? 'modified' : 'created'}.\n`);
});

type CredentialFlags = FlagsOf<(typeof children)['set-credentials']['flags']>;

// oxlint-disable-next-line require-yield -- files only
export const setCredentials = command(
  children['set-credentials'],
  function* (context, { args }, flags) {
    const [name] = args;
    const help = children['set-credentials'];
    const usage = (message: string) => helpError(context, help, args, message);
    if (name === undefined || args.length > 1) throw usage(`unexpected args: [${args.join(' ')}]`);
    const provider = readPairs(flags['auth-provider-arg'], 'auth-provider-arg', usage);
    const env = readPairs(flags['exec-env'], 'exec-env', usage);
    checkCredentials(context, name, flags);
    editEntry(context, 'users', name, (value) => {
      for (const file of ['client-certificate', 'client-key'] as const) {
        if (flags.changed.has(file))
          setFile(context, value, file, { path: flags[file], embeds: flags['embed-certs'] });
      }
      copy(value, flags, ['token', 'username', 'password']);
      for (const [flag, field] of replacedCredentials) if (flags[flag] !== '') delete value[field];
      if (value['auth-provider'] || flags.changed.has('auth-provider'))
        value['auth-provider'] = mergeProvider(
          (value['auth-provider'] ?? {}) as Value,
          flags,
          provider,
        );
      if (value['exec'] || flags.changed.has('exec-command'))
        value['exec'] = mergeExec((value['exec'] ?? {}) as Value, flags, env);
    });
    context.print(`User ${JSON.stringify(name)} set.\n`);
  },
);

/** Pairs of a flag and a field that it removes: a user has either a token or a password. */
const replacedCredentials = [
  ['token', 'username'],
  ['token', 'password'],
  ['username', 'token'],
  ['password', 'token'],
] as const;

function mergeProvider(old: Value, flags: CredentialFlags, { set, remove }: Pairs): JsonObject {
  const name = flags.changed.has('auth-provider') ? flags['auth-provider'] : old['name'];
  const inherited = name === old['name'] ? (old['config'] as Value | undefined) : {};
  const entries = Object.entries({ ...inherited, ...set }).filter(([key]) => !remove.includes(key));
  return { config: entries.length === 0 ? null : Object.fromEntries(entries), name };
}

/** Pairs of a flag and the field of `exec` that it sets. */
const execFields = [
  ['exec-command', 'command'],
  ['exec-api-version', 'apiVersion'],
  ['exec-interactive-mode', 'interactiveMode'],
  ['exec-provide-cluster-info', 'provideClusterInfo'],
] as const;

function mergeExec(old: Value, flags: CredentialFlags, { set, remove }: Pairs): JsonObject {
  const exec = { ...old };
  for (const [flag, field] of execFields) if (flags.changed.has(flag)) exec[field] = flags[flag];
  const args = flags['exec-arg'].flatMap((word) => word.split(','));
  if (args.length > 0) exec['args'] = args;
  else if (flags.changed.has('exec-command')) delete exec['args'];

  const env = ((old['env'] ?? []) as readonly Value[]).filter(
    ({ name }) => !remove.includes(String(name)),
  );
  for (const [name, value] of Object.entries(set)) {
    const at = env.findIndex((one) => one['name'] === name);
    env[at < 0 ? env.length : at] = { name, value };
  }
  return env.length === 0 && old['env'] === undefined ? exec : { ...exec, env };
}

interface Pairs {
  readonly set: Readonly<Record<string, string>>;
  readonly remove: readonly string[];
}

function readPairs(
  words: readonly string[],
  what: string,
  usage: (message: string) => Error,
): Pairs {
  const set: Record<string, string> = {};
  const remove: string[] = [];
  for (const word of words) {
    const at = word.indexOf('=');
    if (at > 0) set[word.slice(0, at)] = word.slice(at + 1);
    else if (at < 0 && word.endsWith('-') && word !== '-') remove.push(word.slice(0, -1));
    else throw usage(`invalid ${what} format: ${word}`);
  }
  return { set, remove };
}

function checkCredentials(context: Context, name: string, flags: CredentialFlags): void {
  if (name === '') throw cmdError('you must specify a non-empty user name');
  if (flags.token !== '' && (flags.username !== '' || flags.password !== '')) {
    throw cmdError(
      'you cannot specify more than one authentication method at the same time: ' +
        '--token, --username/--password',
    );
  }
  if (flags['embed-certs']) {
    const [certificate, key] = [flags['client-certificate'], flags['client-key']];
    if (certificate === '' && key === '') {
      throw cmdError('you must specify a --client-certificate or --client-key to embed');
    }
    checkFile(context, 'client-certificate', certificate);
    checkFile(context, 'client-key', key);
  }
  const mode = flags['exec-interactive-mode'];
  const modes = ['IfAvailable', 'Never', 'Always'];
  if (flags.changed.has('exec-interactive-mode') && !modes.includes(mode)) {
    throw cmdError(`invalid interactive mode type, can be only ${modes.join(', ')}`);
  }
}
