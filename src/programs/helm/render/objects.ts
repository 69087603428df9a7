/** The built-in objects of a template: `.Values`, `.Release`, `.Chart`, `.Files` and `.Capabilities`. */
import { encodeBase64 } from '../../../lib/formats/base64.ts';
import { fail, fn } from '../../../lib/go-template/function.ts';
import {
  GoBytes,
  GoInt,
  type GoMap,
  GoStruct,
  type Value,
  deepCopy,
  getKey,
  isMap,
  setKey,
  stringList,
  typed,
} from '../../../lib/go-template/value.ts';
import { buildInfo } from '../build-info.ts';
import type { Chart, ChartFile } from '../chart/chart.ts';
import { compileGlob } from '../chart/glob.ts';
import type { ChartMetadata } from '../chart/metadata.ts';
import { toYaml } from '../functions/encodings.ts';
import { baseOf } from '../functions/strings.ts';
import { type Values, valueAt } from '../values/values.ts';
import { type Capabilities, normalizeKubeVersion } from './capabilities.ts';

/** The facts that templates read in `.Release`. */
export interface ReleaseOptions {
  readonly name: string;
  readonly namespace: string;
  /** 0 for `helm lint`, which neither installs nor upgrades. */
  readonly revision: number;
  readonly isUpgrade: boolean;
}

/** Gives a map Helm's type `Values`. */
export const asValues = (map: GoMap): GoMap =>
  typed(map, {
    name: 'common.Values',
    methods: {
      Table: fn('s', (path) => {
        const table = valueAt(map, path);
        return isMap(table)
          ? asValues({ ...table })
          : fail(`"${path.split('.').at(-1)}" is not a table`);
      }),
      PathValue: fn('s', (path) => {
        const value = valueAt(map, path);
        return value === undefined || isMap(value)
          ? fail(`"${path.split('.').at(-1)}" is not a value`)
          : value;
      }),
      AsMap: fn('', () => ({ ...map })),
      YAML: fn('', () => `${toYaml(map)}\n`),
    },
  });

/** A chart of the tree that is being rendered. */
export interface ChartScope {
  readonly chart: Chart;
  /** The start of its files' paths, such as `web/charts/redis`. */
  readonly folder: string;
  /** The value of `.` in its files. They share it, and may change it. */
  readonly dot: GoMap;
}

/** Returns the scopes of a chart and all its subcharts, level by level. */
export function chartScopes(
  top: Chart,
  values: Values,
  facts: { release: ReleaseOptions; capabilities: Capabilities },
): ChartScope[] {
  const shared = {
    Release: releaseObject(facts.release),
    Capabilities: capabilitiesObject(facts.capabilities),
  };
  const dotOf = (chart: Chart, own: Value) =>
    asValues({
      ...shared,
      Chart: { ...chartObject(chart.metadata), IsRoot: chart === top },
      Files: filesObject(chart.files),
      Values: asValues(isMap(own) ? own : {}),
      Subcharts: {},
    });
  const scopes = [{ chart: top, folder: top.metadata.name, dot: dotOf(top, values) }];
  for (const parent of scopes) {
    for (const chart of parent.chart.subcharts) {
      const { name } = chart.metadata;
      const dot = dotOf(chart, getKey(parent.dot['Values'] as Values, name));
      setKey(parent.dot['Subcharts'] as GoMap, name, dot);
      scopes.push({ chart, folder: `${parent.folder}/charts/${name}`, dot });
    }
  }
  return scopes;
}

const releaseObject = ({ name, namespace, revision, isUpgrade }: ReleaseOptions): GoMap => ({
  Name: name,
  Namespace: namespace,
  Revision: new GoInt(revision),
  IsUpgrade: isUpgrade,
  IsInstall: !isUpgrade && revision > 0,
  Service: 'Helm',
});

/** Returns the fields of a Go struct, from JSON whose keys are their names in another spelling. */
function goFields(json: object, zeroValues: GoMap): GoMap {
  const given = new Map(
    Object.entries(json).map(([key, value]) => [
      key.toLowerCase().replace('-', ''),
      value as Value,
    ]),
  );
  return Object.fromEntries(
    Object.entries(zeroValues).map(([name, zero]) => [
      name,
      deepCopy(given.get(name.toLowerCase()) ?? zero),
    ]),
  );
}

const emptyStrings = (names: string): GoMap =>
  Object.fromEntries(names.split(' ').map((name) => [name, '']));

const chartObject = (metadata: ChartMetadata): GoMap => ({
  ...goFields(metadata, {
    ...emptyStrings(
      'Name Home Version Description Icon APIVersion Condition Tags AppVersion KubeVersion Type',
    ),
    Sources: [],
    Keywords: [],
    Deprecated: false,
  }),
  Annotations: typed({ ...metadata.annotations }, { name: 'map[string]string', isNil: true }),
  Maintainers: (metadata.maintainers ?? []).map((each) =>
    goFields(each, emptyStrings('Name Email URL')),
  ),
  Dependencies: (metadata.dependencies ?? []).map((each) =>
    goFields(each, {
      ...emptyStrings('Name Version Repository Condition Alias'),
      Tags: [],
      ImportValues: [],
      Enabled: false,
    }),
  ),
});

function filesObject(files: readonly ChartFile[]): GoMap {
  const read = (path: string): string => {
    const file = files.find(({ name }) => name === path);
    file?.markUsed?.();
    return file?.data ?? '';
  };
  const asYaml = (encode: (data: string) => string) =>
    fn('', () =>
      toYaml(Object.fromEntries(files.map(({ name }) => [baseOf(name), encode(read(name))]))),
    );
  const methods = {
    Get: fn('s', read),
    GetBytes: fn('s', (path) => new GoBytes(read(path))),
    Lines: fn('s', (path) =>
      stringList(read(path) === '' ? [] : read(path).replace(/\n$/, '').split('\n')),
    ),
    Glob: fn('s', (pattern) => {
      const glob = compileGlob(pattern, true);
      const matching = files.filter(({ name }) => glob?.test(name) ?? true);
      for (const file of matching) file.markUsed?.();
      return filesObject(matching);
    }),
    AsConfig: asYaml((data) => data),
    AsSecrets: asYaml(encodeBase64),
  };
  const contents = Object.fromEntries(files.map(({ name, data }) => [name, new GoBytes(data)]));
  return typed(contents, { name: 'engine.files', methods });
}

function capabilitiesObject({ kubeVersion, apiVersions }: Capabilities): GoStruct {
  const text = normalizeKubeVersion(kubeVersion) ?? kubeVersion;
  const [Major = '', Minor = ''] = text.slice(1).split('.');
  const methods = { GitVersion: fn('', () => kubeVersion), String: fn('', () => text) };
  const has = fn('s', (version) => apiVersions.includes(version));
  const json = Object.fromEntries(
    Object.entries(buildInfo).map(([key, value]) => [
      key.replace(/\B[A-Z]/g, '_$&').toLowerCase(),
      value,
    ]),
  );
  return new GoStruct(
    { name: '*common.Capabilities' },
    {
      KubeVersion: new GoStruct(
        { name: 'common.KubeVersion', methods },
        { Version: kubeVersion, Major, Minor },
        { text },
      ),
      APIVersions: typed([...apiVersions], { name: 'common.VersionSet', methods: { Has: has } }),
      HelmVersion: new GoStruct({ name: 'version.BuildInfo' }, buildInfo, { json }),
    },
  );
}
