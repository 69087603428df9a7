/** Prints a release. Follows helm/helm pkg/cmd/status.go (statusPrinter). */
import type { JsonObject } from '../../../lib/json.ts';
import { chartFromJson } from '../chart/load.ts';
import type { HelmContext } from '../context.ts';
import { formatOutput, structYaml } from '../output.ts';
import { formatDocument } from '../render/manifests.ts';
import { ansicTime } from '../timestamps.ts';
import { coalesceValues } from '../values/coalesce.ts';
import { valuesFromJson, valuesToJson } from '../values/values.ts';
import { type Release, releaseJson } from './release.ts';

export interface PrintOptions {
  readonly format?: string;
  readonly hidesNotes?: boolean;
  /** Whether the values, the hooks and the manifest are shown. */
  readonly isVerbose?: boolean;
  readonly showsChart?: boolean;
  /** The tables of the release's objects. */
  readonly resources?: string;
}

/** Returns the columns CHART and APP VERSION. */
export function chartColumns({ chart }: Release): { chart: string; app_version: string } {
  if (!chart?.metadata) return { chart: 'MISSING', app_version: 'MISSING' };
  const { name = '', version = '', appVersion = '' } = chart.metadata;
  return { chart: `${name}-${version}`, app_version: appVersion };
}

/** Returns the user's values over the defaults of the release's chart. */
export function computedValues(helm: HelmContext, { chart, config = {} }: Release): JsonObject {
  const stored = chartFromJson({ metadata: { name: '' }, ...(chart as JsonObject | undefined) });
  return valuesToJson(coalesceValues(stored, valuesFromJson(config), helm.warn));
}

export const hookDocuments = ({ hooks = [] }: Release): string =>
  hooks.map(({ path, manifest }) => formatDocument(path, manifest)).join('');

export function printRelease(helm: HelmContext, release: Release, options: PrintOptions): void {
  const table = () => describeRelease(helm, release, options);
  helm.print(formatOutput(options.format ?? 'table', releaseJson(release), table));
}

function describeRelease(helm: HelmContext, release: Release, options: PrintOptions): string {
  const { name, namespace, version, info, chart, config, manifest = '' } = release;
  const { isVerbose = false, resources } = options;
  const { name: chartName, version: chartVersion, appVersion = '' } = chart?.metadata ?? {};
  return [
    `NAME: ${name}\nLAST DEPLOYED: ${ansicTime(info.last_deployed)}\n`,
    `NAMESPACE: ${namespace}\nSTATUS: ${info.status}\nREVISION: ${version}\n`,
    options.showsChart &&
      `CHART: ${chartName}\nVERSION: ${chartVersion}\nAPP_VERSION: ${appVersion}\n`,
    `DESCRIPTION: ${info.description ?? ''}\n`,
    resources && `RESOURCES:\n${resources}\n`,
    describeTests(release),
    isVerbose && `USER-SUPPLIED VALUES:\n${structYaml(config ?? null)}\n`,
    isVerbose && `COMPUTED VALUES:\n${structYaml(computedValues(helm, release))}\n`,
    (isVerbose || info.description === 'Dry run complete') &&
      `HOOKS:\n${hookDocuments(release)}MANIFEST:\n${manifest}\n`,
    !options.hidesNotes && info.notes && `NOTES:\n${info.notes.trim()}\n`,
  ]
    .filter(Boolean)
    .join('');
}

function describeTests({ hooks = [] }: Release): string {
  const tests = hooks.filter(({ events }) => events.includes('test'));
  if (tests.length === 0) return 'TEST SUITE: None\n';
  return tests
    .filter(({ last_run }) => last_run.started_at !== undefined)
    .map(
      ({ name, last_run }) =>
        `TEST SUITE:     ${name}\nLast Started:   ${ansicTime(last_run.started_at)}\n` +
        `Last Completed: ${ansicTime(last_run.completed_at)}\nPhase:          ${last_run.phase}\n`,
    )
    .join('');
}
