/** A repository's index.yaml, which lists its charts. Follows helm/helm pkg/repo/v1/index.go. */
import { type Json, isList, isObject } from '../../../lib/json.ts';
import { memoize } from '../../../lib/memoize.ts';
import { decodeYaml } from '../../kubectl/manifest/decode.ts';
import type { ChartMetadata } from '../chart/metadata.ts';
import { compareVersions, parseConstraint, parseVersion } from '../../../lib/formats/semver.ts';
import { HelmError } from '../errors.ts';

export interface ChartVersion extends ChartMetadata {
  readonly urls?: readonly string[];
  readonly created?: string;
  readonly digest?: string;
}

/** The versions of each chart, the newest first. */
export type ChartIndex = ReadonlyMap<string, readonly ChartVersion[]>;

/** Groups versions by their charts' names. Invalid versions are left out. */
export function indexOf(versions: readonly ChartVersion[]): ChartIndex {
  const parsed = versions.flatMap((chart) => {
    const version = parseVersion(chart.version);
    return version === undefined ? [] : { chart, version };
  });
  const index = new Map<string, ChartVersion[]>();
  for (const { chart } of parsed.sort((a, b) => compareVersions(b.version, a.version)))
    index.set(chart.name, [...(index.get(chart.name) ?? []), chart]);
  return index;
}

/** Parses an index.yaml. A real one takes a second or more, so the latest results are kept. */
export const parseIndex: (text: string) => ChartIndex = memoize(decodeIndex, 6);

function decodeIndex(text: string): ChartIndex {
  if (text === '') throw new HelmError('empty index.yaml file');
  const { value, problem } = decodeYaml(text);
  if (problem !== undefined) throw new HelmError(`error converting YAML to JSON: ${problem}`);
  if (value !== null && !isObject(value)) {
    throw new HelmError(
      'error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ' +
        `${isList(value) ? 'array' : typeof value} into Go value of type repo.IndexFile`,
    );
  }
  if (!value?.['apiVersion']) throw new HelmError('no API version specified');
  const lists = Object.values(isObject(value['entries']) ? value['entries'] : {});
  return indexOf(lists.flatMap((list) => (isList(list) ? list.flatMap(chartVersionOf) : [])));
}

function chartVersionOf(entry: Json): ChartVersion[] {
  if (!isObject(entry) || typeof entry['name'] !== 'string') return [];
  const { version, urls } = entry;
  const fields = { version: String(version), urls: isList(urls) ? urls.map(String) : [] };
  return [{ ...entry, ...fields } as unknown as ChartVersion];
}

/** Returns the newest version in a range. An empty range means any that is not a pre-release. */
export function findVersion(index: ChartIndex, name: string, range: string): ChartVersion {
  const versions = index.get(name);
  if (versions === undefined) throw new HelmError('no chart name found');
  const isInRange = versionFilter(range || '*');
  const found = versions.find(({ version }) => version === range) ?? versions.find(isInRange);
  if (found === undefined) throw new HelmError(`no chart version found for ${name}-${range}`);
  return found;
}

/** Returns a test for charts whose version is in a range. Throws if the range is invalid. */
export function versionFilter(range: string): (chart: Pick<ChartMetadata, 'version'>) => boolean {
  const constraint = parseConstraint(range);
  if (constraint === undefined) throw new HelmError(`improper constraint: "${range}"`);
  return ({ version }) => {
    const parsed = parseVersion(version);
    return parsed !== undefined && constraint(parsed);
  };
}
