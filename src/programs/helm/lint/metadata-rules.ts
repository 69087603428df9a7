/** The checks of Chart.yaml. Follows helm/helm pkg/chart/v2/lint/rules/chartfile.go. */
import { type Value, typeNameOf } from '../../../lib/go-template/value.ts';
import { goQuote } from '../../../lib/go/text.ts';
import type { JsonObject } from '../../../lib/json.ts';
import {
  type ChartMetadata,
  type Maintainer,
  metadataShape,
  parseMetadata,
} from '../chart/metadata.ts';
import { formatVersion, parseVersion } from '../../../lib/formats/semver.ts';
import { unmarshalYaml } from '../chart/unmarshal.ts';
import type { LintReport } from './report.ts';

const file = 'Chart.yaml';

const isUrl = (text: string): boolean => /^[a-z][a-z\d+.-]*:\S*$/i.test(text);

export function lintMetadata(report: LintReport, text: string): void {
  const metadata = report.attempt(file, 'unable to parse YAML\n\t', () => parseMetadata(text));
  if (metadata === undefined) return;
  const written = (unmarshalYaml(text, 'map') ?? {}) as JsonObject;
  const known = Object.keys(metadataShape.fields).map((name) => name.toLowerCase());
  const unknown = Object.keys(written)
    .sort()
    .find((key) => !known.includes(key.toLowerCase()));
  if (unknown !== undefined) {
    const problem = `error unmarshaling JSON: while decoding JSON: json: unknown field ${goQuote(unknown)}`;
    report.add('WARNING', file, `failed to strictly parse chart metadata file\n\t${problem}`);
  }
  const { version, icon, maintainers = [], sources = [] } = metadata;
  const parsed = parseVersion(version);
  const badSource = sources.find((source) => !isUrl(source));
  const errors = [
    ...identityProblems(metadata),
    typeProblem(written, 'version'),
    version === ''
      ? 'version is required'
      : parsed === undefined && `version '${version}' is not a valid SemVer`,
    typeProblem(written, 'appVersion'),
    maintainers.map(maintainerProblem).find(Boolean),
    badSource !== undefined && `invalid source URL '${badSource}'`,
  ];
  for (const problem of errors) report.add('ERROR', file, problem);
  report.add('INFO', file, icon === undefined && 'icon is recommended');
  report.add('ERROR', file, icon !== undefined && !isUrl(icon) && `invalid icon URL '${icon}'`);
  for (const problem of legacyProblems(metadata)) report.add('ERROR', file, problem);
  const isStrict = parsed !== undefined && formatVersion(parsed) === version;
  report.add('WARNING', file, !isStrict && `version '${version}' is not a valid SemVerV2`);
}

function identityProblems({ name, apiVersion }: ChartMetadata) {
  const state = apiVersion === '' ? 'is required' : `'${apiVersion}' is not valid`;
  return [
    name === ''
      ? 'name is required'
      : name.includes('/') && `chart name ${goQuote(name)} is invalid`,
    !/^v[12]$/.test(apiVersion) && `apiVersion ${state}. The value must be either "v1" or "v2"`,
  ];
}

function typeProblem(written: JsonObject, key: string) {
  const value = written[key];
  return (
    value !== undefined &&
    typeof value !== 'string' &&
    `${key} should be of type string but it's of type ${typeNameOf(value as Value)}`
  );
}

function maintainerProblem(maintainer: Maintainer | null) {
  if (maintainer === null) return 'a maintainer entry is empty';
  const { name, email, url } = maintainer;
  if (name === undefined) return 'each maintainer requires a name';
  if (email !== undefined && !/^[^\s@]+@[^\s@.]+\.[^\s@]+$/.test(email))
    return `invalid email '${email}' for maintainer '${name}'`;
  return url !== undefined && /^\.|\s/.test(url) && `invalid url '${url}' for maintainer '${name}'`;
}

const legacyProblems = ({ apiVersion, type, dependencies }: ChartMetadata) =>
  apiVersion === 'v2'
    ? []
    : [
        type &&
          `chart type is not valid in apiVersion '${apiVersion}'. It is valid in apiVersion 'v2'`,
        dependencies &&
          `dependencies are not valid in the Chart file with apiVersion '${apiVersion}'. They are valid in apiVersion 'v2'`,
      ];
