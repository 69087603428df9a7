/**
 * Parses the command lines of Kubernetes components, with pflag's error messages. Upstream:
 * github.com/spf13/pflag (flag.go), component-base/cli/flag.
 */
import { flagValueError, invalidFlagValue, scanFlags } from '../../lib/flags/pflag.ts';
import { parseSettingList, type SettingsDeclaration, settingType } from '../../lib/settings.ts';
import { type VersionedSettings } from '../../lib/kubernetes/release-settings.ts';
import { controlPlaneFlagChanges } from '../../lib/kubernetes/component-changes.ts';

/** Declares a component's flags, together with those that every Kubernetes component accepts. */
export function componentFlags(
  program: string,
  own: Pick<SettingsDeclaration, 'simulated' | 'notSimulated'>,
): VersionedSettings {
  return {
    program,
    kind: 'flag',
    simulated: `${own.simulated}
bool help version
int v=0|1|2
text feature-gates logging-format=text`,
    notSimulated: `${withoutSettings(own.notSimulated, own.simulated)}
bool log-json-split-stream log-text-split-stream
duration log-flush-frequency
text vmodule log-json-info-buffer-size log-text-info-buffer-size`,
    changes: controlPlaneFlagChanges[program] ?? [],
  };
}

/** Removes the flags of a shared group that this component simulates. */
const withoutSettings = (list: string, simulated: string): string =>
  list.replaceAll(/ (\S+)/g, (word, name: string) =>
    parseSettingList(simulated).has(name) ? '' : word,
  );

/** Returns the flag values by name, or an error message. Repeated list flags are joined. */
export function parseCommandLine(
  args: readonly string[],
  declaration: SettingsDeclaration,
): ReadonlyMap<string, string> | string {
  const flags = new Map<string, string>();
  const typeOf = (name: string) => settingType(declaration, name);
  const tokens = scanFlags(args.slice(1), {
    lookup(name) {
      const type = typeOf(name);
      return type === undefined ? undefined : { bare: type === 'bool' ? 'true' : undefined };
    },
    nameOfShorthand: (letter) => shorthands[letter],
  });
  for (const token of tokens) {
    if (token.kind === 'terminator') continue;
    if (token.kind === 'error') return token.message;
    if (token.kind === 'argument') return `unknown command ${token.text}`;
    const { name, text } = token;
    const type = typeOf(name) as string;
    const error = flagValueError(type, text);
    if (error !== undefined) return invalidFlagValue(`--${name}`, text, error);
    const earlier = type === 'list' || name === 'feature-gates' ? flags.get(name) : undefined;
    const value = type === 'bool' ? String(/^[1tT]/.test(text)) : text;
    flags.set(name, earlier === undefined ? value : `${earlier},${value}`);
  }
  return flags;
}

const shorthands: Readonly<Record<string, string>> = { h: 'help', v: 'v' };
