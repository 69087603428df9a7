/** Checks the plugins of a Corefile as their setup functions do. Upstream: coredns plugin/NAME/setup.go. */
import type { Files } from '../../host/index.ts';
import { goDurationProblem, parseGoDuration } from '../../lib/go/duration.ts';
import { type GivenSetting, parseSettingList, settingType } from '../../lib/settings.ts';
import { CorefileError, type Directive, type ServerBlock, argumentError } from './corefile.ts';
import { upstreamsOf } from './forward.ts';
import { isHostsEntry } from './hosts.ts';
import { parseRewrite } from './rewrite.ts';
import { corednsOptions, corednsPlugins } from './settings.ts';
import { parseTemplatePlugin } from './template.ts';

/** Returns the options that the plugins have, or an error message. */
export function checkPlugins(
  blocks: readonly ServerBlock[],
  path: string,
  files: Files,
): GivenSetting[] | string {
  const keys = blocks.flatMap(({ zones, port }) => zones.map((zone) => `${fqdn(zone)}:${port}`));
  const repeated = keys.find((key, at) => keys.indexOf(key) !== at);
  if (repeated !== undefined) return `cannot serve dns://${repeated} - it is already defined`;
  const given: GivenSetting[] = [];
  for (const { plugins } of blocks) {
    for (const plugin of plugins) {
      if (!parseSettingList(corednsPlugins.simulated).has(plugin.name)) continue;
      try {
        const isRepeated = plugins.find(({ name }) => name === plugin.name) !== plugin;
        if (
          isRepeated &&
          /^(cache|errors|hosts|kubernetes|loop|prometheus|ready)$/.test(plugin.name)
        )
          throw new CorefileError('this plugin can only be used once per Server Block');
        given.push(...checkArguments(plugin, files), ...checkOptions(plugin));
      } catch (error) {
        if (!(error instanceof CorefileError)) throw error;
        return `plugin/${plugin.name}: ${error.describe(path)}`;
      }
    }
  }
  return given;
}

export const fqdn = (zone: string): string => (zone === '.' ? zone : `${zone}.`);

function checkArguments(plugin: Directive, files: Files): GivenSetting[] {
  const { name, args } = plugin;
  const [first] = args;
  switch (name) {
    case 'rewrite':
      return [[`rewrite.${parseRewrite(plugin).type}`, '']];
    case 'template':
      parseTemplatePlugin(plugin);
      return [];
    case 'forward':
      if (args.length < 2) throw argumentError(plugin);
      upstreamsOf(plugin, files);
      return args.slice(1).map((to) => ['forward.transport', /^(\w+):\/\//.exec(to)?.[1] ?? 'dns']);
    case 'log':
      return /[{ ]/.test(args.at(-1) ?? '') ? [['log.format', args.at(-1) ?? '']] : [];
    case 'loadbalance':
      if (!/^(round_robin|weighted)$/.test(first ?? 'round_robin'))
        throw new CorefileError(`unknown policy: ${first}`);
      return [['loadbalance.policy', first ?? 'round_robin']];
    default:
      if (first !== undefined) checkFirstArgument(name, first);
      return [];
  }
}

function checkFirstArgument(plugin: string, value: string): void {
  if (plugin === 'cache' && Number(value) <= 0)
    throw new CorefileError(`cache TTL can not be zero or negative: ${value}`);
  if (/^(health|ready|prometheus)$/.test(plugin) && !value.includes(':'))
    throw new CorefileError(`address ${value}: missing port in address`);
  if (plugin !== 'reload') return;
  const ms = parseGoDuration(value);
  if (ms === undefined) throw new CorefileError(goDurationProblem(value));
  if (ms < 2_000) throw new CorefileError('interval value must be greater or equal to 2s');
}

function checkOptions(plugin: Directive): GivenSetting[] {
  // The block of `rewrite` holds its arguments.
  if (plugin.name === 'rewrite') return [];
  return plugin.block
    .filter((option) => plugin.name !== 'hosts' || !isHostsEntry(option))
    .map((option) => {
      const name = `${plugin.name}.${option.name}`;
      if (settingType(corednsOptions, name) !== undefined) checkValue(name, option);
      else if (/^(forward|hosts|kubernetes|loadbalance)$/.test(plugin.name))
        throw new CorefileError(`unknown property '${option.name}'`, option.line);
      else throw argumentError({ ...option, args: [] });
      return [name, option.args.join(' ')];
    });
}

function checkValue(name: string, option: Directive): void {
  const { args, line } = option;
  const [value = ''] = args;
  const require = (isValid: boolean, message: string, at?: number) => {
    if (args.length === 0) throw argumentError(option);
    if (!isValid) throw new CorefileError(message, at);
  };
  const isInteger = /^-?\d+$/.test(value);
  if (name === 'kubernetes.ttl' || name === 'forward.max_concurrent')
    require(isInteger, `strconv.Atoi: parsing "${value}": invalid syntax`);
  switch (name) {
    case 'kubernetes.pods': {
      const message = `wrong value for pods: ${value}, must be one of: disabled, verified, insecure`;
      return require(/^(disabled|insecure|verified)$/.test(value), message);
    }
    case 'kubernetes.ttl':
      return require(+value >= 0 &&
        +value <= 3_600, `ttl must be in range [0, 3600]: ${value}`, line);
    case 'hosts.ttl':
      require(isInteger, 'ttl needs a number of second', line);
      return require(+value > 0 && +value <= 65_535, 'ttl provided is invalid', line);
    case 'forward.policy':
      return require(/^(random|round_robin|sequential)$/.test(
        value,
      ), `unknown policy '${value}'`, line);
    case 'cache.disable':
      return require(/^(success|denial)$/.test(
        value,
      ), 'cache type for disable must be "success" or "denial"');
    case 'log.class': {
      const unknown = args.find((one) => !/^(all|success|denial|error)$/.test(one));
      return require(unknown === undefined, `invalid Class: ${unknown}`);
    }
    case 'health.lameduck':
      if (parseGoDuration(value) === undefined)
        require(false, `unable to parse lameduck duration value: '${value}' : ${goDurationProblem(value)}`);
  }
}
