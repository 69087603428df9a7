/** Parses `--volume`, `--mount` and `--tmpfs`. */
import { normalizePath } from '../../../host/index.ts';
import { parseBool } from '../../../lib/go/strconv.ts';
import { invalidFlagValue } from '../../../lib/flags/pflag.ts';
import { clientError, type CommandContext } from '../command.ts';
import { EngineError, NotSimulatedError } from '../engine/errors.ts';
import type { MountSpec } from '../engine/spec.ts';
import { splitPair } from '../filters.ts';
import { FlagError } from '../flags.ts';

/** Checks a mount's paths, and makes them absolute. @param prefix the start of Docker's error. */
function checked({ process }: CommandContext, mount: MountSpec, prefix = ''): MountSpec {
  const { type, source, target } = mount;
  const fail = (problem: string, podman: string) =>
    new EngineError(`${prefix}invalid mount config for type "${type}": ${problem}`, podman);
  if (target === '') throw fail('field Target must not be empty', 'must set volume destination');
  if (type === 'bind' && source === '')
    throw fail('field Source must not be empty', 'host directory cannot be empty');
  const paths = type === 'bind' && !source.startsWith('.') ? [target, source] : [target];
  const relative = paths.find((path) => !path.startsWith('/'));
  if (relative !== undefined) {
    throw fail(
      `invalid mount path: '${relative}' mount path must be absolute`,
      `invalid container path "${relative}", must be an absolute path`,
    );
  }
  const at = normalizePath(target);
  if (at === '/')
    throw fail("invalid specification: destination can't be '/'", 'invalid container path "/"');
  return {
    ...mount,
    target: at,
    source: type === 'bind' ? normalizePath(source, process.cwd) : source,
  };
}

/** Parses `[SOURCE:]TARGET[:MODES]`. The SELinux and macOS modes have no effect, as on Ubuntu. */
function volumeOf(context: CommandContext, text: string): MountSpec {
  const { flavor } = context;
  const parts = text.split(':');
  if (parts.includes(''))
    throw clientError(flavor, `invalid spec: ${text}: empty section between colons`);
  if (parts.length > 3) throw clientError(flavor, `invalid spec: ${text}: too many colons`);
  const [source = '', target = '', modes = 'rw'] = parts.length === 1 ? ['', text] : parts;
  for (const mode of modes.split(',')) {
    if (/^(nocopy|r?shared|r?slave|r?private|U|O)$/.test(mode))
      throw new NotSimulatedError(`the volume mode ${mode}`);
    if (!/^(ro|rw|z|Z|cached|delegated|consistent)$/.test(mode))
      throw new EngineError(`invalid mode: ${modes}`, `invalid option type "${mode}"`);
  }
  const mount: MountSpec = {
    type: /^[./]/.test(source) ? 'bind' : 'volume',
    source,
    target,
    isReadOnly: modes.split(',').includes('ro'),
    createsSource: flavor === 'docker',
  };
  return checked(context, mount, `invalid volume specification: '${text}': `);
}

const mountKeys: Readonly<Record<string, string>> = {
  type: 'type',
  source: 'source',
  src: 'source',
  target: 'target',
  dst: 'target',
  destination: 'target',
  readonly: 'readonly',
  ro: 'readonly',
};

/** Parses `type=bind,source=…,target=…,readonly`. */
function mountOf(context: CommandContext, text: string): MountSpec {
  const fail = (problem: string) => new FlagError(invalidFlagValue('--mount', text, problem));
  const fields = new Map<string, string>();
  for (const field of text.split(',')) {
    const [typed, value] = splitPair(field);
    const key = typed.toLowerCase();
    const name = Object.hasOwn(mountKeys, key) ? mountKeys[key] : undefined;
    if (/^(bind|volume|tmpfs|image)-|^(consistency|relabel)$/.test(key))
      throw new NotSimulatedError(`the mount option ${key}`);
    if (value === undefined && name !== 'readonly')
      throw fail(`invalid field '${field}' must be a key=value pair`);
    if (name === undefined) throw fail(`unexpected key '${key}' in '${field}'`);
    if (name === 'readonly' && parseBool(value ?? 'true') === undefined)
      throw fail(`invalid value for ${key}: ${value}`);
    fields.set(name, value ?? 'true');
  }
  const type = (fields.get('type') ?? 'volume').toLowerCase();
  if (/^(image|npipe|cluster|glob|devpts)$/.test(type))
    throw new NotSimulatedError(`the mount type ${type}`);
  if (type !== 'bind' && type !== 'volume' && type !== 'tmpfs')
    throw new EngineError(
      `invalid mount config for type "${type}": mount type unknown`,
      `invalid filesystem type "${type}"`,
    );
  const [source = '', target = ''] = [fields.get('source'), fields.get('target')];
  return checked(context, {
    type,
    source,
    target,
    isReadOnly: parseBool(fields.get('readonly') ?? '') === true,
  });
}

function tmpfsOf(context: CommandContext, text: string): MountSpec {
  const [target = '', options = 'rw'] = text.split(':');
  if (options !== 'rw' && options !== 'ro')
    throw new NotSimulatedError(`the tmpfs option ${options}`);
  return checked(context, { type: 'tmpfs', source: '', target, isReadOnly: options === 'ro' });
}

export function mountsOf(context: CommandContext): MountSpec[] {
  const { flags, flavor } = context;
  const own = [
    ...flags.values('volume').map((text) => volumeOf(context, text)),
    ...flags.values('mount').map((text) => mountOf(context, text)),
    ...flags.values('tmpfs').map((text) => tmpfsOf(context, text)),
  ];
  // Podman keeps the directories for temporary files writable.
  const temporary =
    flavor === 'podman' && flags.has('read-only') ? ['/run', '/tmp', '/var/tmp'] : [];
  const missing = temporary.filter((path) => !own.some(({ target }) => target === path));
  return [...own, ...missing.map((path) => tmpfsOf(context, path))];
}
