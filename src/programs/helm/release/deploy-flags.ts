/** The flags and arguments that `install` and `upgrade` share. Follows helm/helm pkg/cmd/install.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import { checkDependencies, missingDependencies } from '../chart/dependencies.ts';
import { loadChart } from '../chart/load.ts';
import type { HelmContext } from '../context.ts';
import { HelmError } from '../errors.ts';
import { runFlagTemplate } from '../flag-template.ts';
import {
  type FlagValues,
  arrayFlag,
  boolFlag,
  chartPathFlags,
  listFlag,
  outputFlag,
  stringFlag,
} from '../flags.ts';
import { updateDependencies } from '../repo/dependencies.ts';
import { locateChart } from '../repo/locate-chart.ts';
import { readValues, valueFlags } from '../values/flags.ts';
import { parseDryRun, revisionFlags, rolloutOptions } from './options.ts';
import type { PrintOptions } from './print-release.ts';
import type { ChartRequest, DeployOptions } from './render-release.ts';

/** The flags that `loadRequest` reads. */
export const requestFlags = {
  ...chartPathFlags,
  ...valueFlags,
  'dependency-update': boolFlag('first download the charts that this chart needs'),
};

export const deployFlags = {
  ...requestFlags,
  ...revisionFlags,
  atomic: boolFlag('', { deprecated: 'use --rollback-on-failure instead' }),
  'create-namespace': boolFlag('first create the namespace, unless it exists'),
  description: stringFlag("a note for 'helm history'"),
  'disable-openapi-validation': boolFlag('do not validate the rendered objects on the client'),
  'enable-dns': boolFlag('let getHostByName in templates ask DNS'),
  'hide-notes': boolFlag("do not show the chart's notes"),
  'hide-secret': boolFlag('with --dry-run, leave Secrets out of the output'),
  labels: listFlag("labels for the release's Secret: key1=value1,key2=value2", {
    short: 'l',
    valueName: 'stringToString',
    check: (text) =>
      text.split(',').every((pair) => pair.includes('='))
        ? undefined
        : `${text} must be formatted as key=value`,
  }),
  output: outputFlag,
  'post-renderer': stringFlag('the name of a plugin that changes the rendered manifests'),
  'post-renderer-args': arrayFlag('an argument to the post-renderer'),
  'render-subchart-notes': boolFlag('also print the notes of subcharts'),
  'rollback-on-failure': boolFlag('undo the operation if it fails. Implies --wait'),
  'skip-crds': boolFlag('do not install the definitions in crds/'),
  'skip-schema-validation': boolFlag('disable JSON schema validation'),
  'take-ownership': boolFlag(
    'adopt existing objects, even if they belong to no or another release',
  ),
};

type DeployFlags = FlagValues<typeof deployFlags>;

export function deployOptions(helm: HelmContext, flags: DeployFlags): DeployOptions {
  const rollout = rolloutOptions(helm, flags);
  const rollsBackOnFailure = flags['rollback-on-failure'] || flags.atomic;
  return {
    ...rollout,
    waits: rollout.waits || rollsBackOnFailure,
    rollsBackOnFailure,
    dryRun: parseDryRun(helm, flags['dry-run']),
    description: flags.description,
    labels: Object.fromEntries(flags.labels.map((pair) => pair.split(/=(.*)/s))),
    takesOwnership: flags['take-ownership'],
    hidesSecrets: flags['hide-secret'],
    skipsSchema: flags['skip-schema-validation'],
    hasSubchartNotes: flags['render-subchart-notes'],
  };
}

export const printOptions = (helm: HelmContext, flags: DeployFlags): PrintOptions => ({
  format: flags.output,
  hidesNotes: flags['hide-notes'],
  isVerbose: helm.settings.DEBUG,
});

/** Loads the chart at a reference, and the values of the flags. */
export function* loadRequest(
  helm: HelmContext,
  [name, reference]: readonly [name: string, reference: string],
  flags: FlagValues<typeof requestFlags>,
): Coroutine<ChartRequest> {
  const path = yield* locateChart(helm, reference, flags);
  const values = yield* readValues(helm, flags);
  let chart = loadChart(helm.process, path);
  const { type = 'application', deprecated } = chart.metadata;
  if (type !== 'application') throw new HelmError(`${type} charts are not installable`);
  if (deprecated === true) helm.log('WARN', 'this chart is deprecated');
  if (flags['dependency-update'] && missingDependencies(chart).length > 0) {
    yield* updateDependencies(helm, path, { ...flags, 'skip-refresh': false });
    chart = loadChart(helm.process, path);
  }
  checkDependencies(chart);
  return { name, chart, values };
}

/** The flags that `nameAndChart` reads. */
export const nameFlags = {
  'generate-name': boolFlag("let Helm choose the release's name", { short: 'g' }),
  'name-template': stringFlag("a Go template that gives the release's name"),
};

/** Returns the release's name and the chart reference of `install`. */
export function nameAndChart(
  helm: HelmContext,
  [first = '', second, ...rest]: readonly string[],
  flags: FlagValues<typeof nameFlags>,
): [name: string, reference: string] {
  if (rest.length > 0)
    throw new HelmError(`expected at most two arguments, unexpected arguments: ${rest.join(', ')}`);
  if (second !== undefined) {
    const flag = (['generate-name', 'name-template'] as const).find((name) => flags[name]);
    if (flag !== undefined) throw new HelmError(`cannot set --${flag} and also specify a name`);
    return [first, second];
  }
  if (flags['name-template'] !== '')
    return [runFlagTemplate(helm, flags['name-template'], null), first];
  if (!flags['generate-name'])
    throw new HelmError('must either provide a name or specify --generate-name');
  const base = first.replace(/\/+$/, '').replace(/^.*\//, '').split('.')[0] || 'chart';
  return [`${base}-${Math.floor(helm.nowMs / 1000)}`, first];
}
