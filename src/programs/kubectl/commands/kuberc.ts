/** `kubectl kuberc view` and `set`, at first under `alpha`. Follows kubectl pkg/cmd/kuberc. */
import { take } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { PositionalArgs } from '../../../lib/flags/flag-types.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { type Command, type FlagsOf, command, commandGroup } from '../command.ts';
import type { Context } from '../context.ts';
import { cmdError } from '../errors.ts';
import { alphaHelp, kubercHelp } from '../help/kuberc.ts';
import {
  type KubercFile,
  type OptionDefault,
  type Preference,
  decodeKuberc,
  preferenceType,
  readKuberc,
  writeKuberc,
} from '../kuberc/file.ts';
import { requireFlags } from '../pairs.ts';
import { checkFormat, printerFor } from '../printers/output.ts';

type ViewFlags = FlagsOf<(typeof kubercHelp)['children']['view']['flags']>;
type SetFlags = FlagsOf<(typeof kubercHelp)['children']['set']['flags']>;

const recommended: Preference = {
  defaults: [
    { command: 'apply', options: [{ name: 'server-side', default: 'true' }] },
    { command: 'delete', options: [{ name: 'interactive', default: 'true' }] },
  ],
};

function load({ process }: Context, flag: string): { file: KubercFile; preference: Preference } {
  const file = readKuberc(process, flag);
  if (file === undefined) throw cmdError('KUBERC is disabled via KUBERC=off environment variable');
  const { preference = {}, error } = decodeKuberc(process, file);
  if (error !== undefined) throw cmdError(`error reading kuberc file: ${error}`);
  return { file, preference };
}

function* view(context: Context, _words: PositionalArgs, flags: ViewFlags): Coroutine {
  const { file, preference } = load(context, flags.kuberc);
  if (file.text === undefined) {
    context.print(
      `kuberc file not found at ${file.path}\n` +
        'Would you like to generate a default kuberc file with recommended options? (y/N): ',
    );
    const answer = (yield* take(context.process.stdin)) ?? '';
    if (answer.trim().toLowerCase() === 'y') writeKuberc(context.process, file, recommended);
    return;
  }
  checkFormat(context.process, kubercHelp.children.view, flags.output);
  const printer = printerFor(context, flags, kubercHelp.children.view, true);
  context.print(printer?.({ ...preferenceType, defaults: [], aliases: [], ...preference }) ?? '');
}

// oxlint-disable-next-line require-yield -- files only
function* set(context: Context, _words: PositionalArgs, flags: SetFlags): Coroutine {
  const isAlpha = !context.has('kubercCommand');
  requireFlags(flags, ...(isAlpha ? ['command', 'section'] : ['section']));
  const { file, preference } = load(context, flags.kuberc);
  const isPolicy = flags.section === 'credentialplugin' && !isAlpha;
  if (!isPolicy) checkEntry(flags, isAlpha);
  writeKuberc(
    context.process,
    file,
    isPolicy ? withPolicy(preference, flags) : withEntry(preference, flags, isAlpha),
  );
  if (isPolicy)
    context.printError(
      'kubarium: credential plugins are not simulated, so the policy has no effect\n',
    );
}

function checkEntry(flags: SetFlags, isAlpha: boolean): void {
  const { section, name, prependarg, appendarg } = flags;
  if (section === 'aliases') {
    if (name === '') throw cmdError('--name is required when --section=aliases');
  } else if (section === 'defaults') {
    if (name !== '') throw cmdError('--name should not be specified when --section=defaults');
    if (prependarg.length + appendarg.length > 0)
      throw cmdError('--prependarg and --appendarg are only valid for --section=aliases');
  } else {
    const valid = isAlpha
      ? '"defaults" or "aliases"'
      : '"defaults", "aliases", or "credentialplugin"';
    throw cmdError(`--section must be ${valid}, got: ${section}`);
  }
  if (flags.command === '')
    throw cmdError('--command is required when --section=aliases or --section=defaults');
}

function parseOption(text: string): OptionDefault {
  const at = text.indexOf('=');
  if (at < 0) throw cmdError(`invalid option format ${JSON.stringify(text)}, expected flag=value`);
  return { name: text.slice(0, at).replace(/^-+/, ''), default: text.slice(at + 1) };
}

/** Adds an alias or a command's defaults. Only the alpha command drops an old entry's other lists. */
function withEntry(preference: Preference, flags: SetFlags, isAlpha: boolean): Preference {
  const put = <T extends object>(list: readonly T[], entry: T, key: keyof T, conflict: string) => {
    const at = list.findIndex((old) => old[key] === entry[key]);
    if (at < 0) return [...list, entry];
    if (!flags.overwrite) throw cmdError(`${conflict}, use --overwrite to replace`);
    return list.toSpliced(at, 1, isAlpha ? entry : { ...list[at], ...entry });
  };
  const { aliases = [], defaults = [] } = preference;
  const { name, option, prependarg, appendarg } = flags;
  const fields = {
    command: flags.command,
    ...(prependarg.length > 0 && { prependArgs: prependarg }),
    ...(appendarg.length > 0 && { appendArgs: appendarg }),
    ...(option.length > 0 && { options: option.map(parseOption) }),
  };
  if (flags.section === 'aliases') {
    const conflict = `alias ${JSON.stringify(name)} already exists`;
    return { ...preference, aliases: put(aliases, { name, ...fields }, 'name', conflict) };
  }
  const conflict = `defaults for command ${JSON.stringify(flags.command)} already exist`;
  return { ...preference, defaults: put(defaults, fields, 'command', conflict) };
}

function withPolicy(
  preference: Preference,
  { policy, 'allowlist-entry': entries }: SetFlags,
): Preference {
  if (policy === '') throw cmdError('--policy is required when --section=credentialplugin');
  if (!['AllowAll', 'DenyAll', 'Allowlist'].includes(policy))
    throw cmdError(` --policy must be  "AllowAll", "DenyAll", or "Allowlist", got: ${policy}`);
  const hasEntries = entries.length > 0;
  if (hasEntries !== (policy === 'Allowlist')) {
    const rule = hasEntries ? 'may only be used' : 'is required';
    throw cmdError(
      `--allowlist-entry ${rule} when --section=credentialplugin and --policy=Allowlist`,
    );
  }
  const allowlist = entries.flatMap((text) => text.split(',')).map(parseAllowlistEntry);
  return {
    ...preference,
    credentialPluginPolicy: policy,
    ...(hasEntries && { credentialPluginAllowlist: allowlist }),
  };
}

function parseAllowlistEntry(text: string): JsonObject {
  const at = text.indexOf('=');
  if (at < 0) throw cmdError(`improperly formatted allowlist entry: ${JSON.stringify(text)}`);
  const [field, value] = [text.slice(0, at), text.slice(at + 1)];
  if (field === 'name')
    throw cmdError('allowlist entry field "name" is deprecated, use "command" instead');
  if (field !== 'command')
    throw cmdError(`unrecognized allowlist entry field: ${JSON.stringify(field)}`);
  if (value.trim() === '') throw cmdError('empty value in allowlist entry for field "command"');
  return { command: value };
}

const groupOf = (help: typeof alphaHelp.children.kuberc): Command =>
  commandGroup(help, [command(help.children.set, set), command(help.children.view, view)]);

export const kuberc = groupOf(kubercHelp);

export const alpha = commandGroup(alphaHelp, [groupOf(alphaHelp.children.kuberc)]);
