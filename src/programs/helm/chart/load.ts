/** Loads a chart from a folder, an archive or a release's JSON. Follows Helm's pkg/chart/loader and pkg/chart/v2/loader. */
import type { Files } from '../../../host/files/files.ts';
import { readAhead } from '../../../host/files/file-reads.ts';
import { normalizePath } from '../../../host/index.ts';
import { checkLimit, checkNesting } from '../../../kernel/limits.ts';
import { formatTime, parseTime } from '../../../kernel/calendar.ts';
import { decodeBase64, encodeBase64 } from '../../../lib/formats/base64.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { parseValuesFile, valuesFromJson, valuesToJson } from '../values/values.ts';
import { isGzip, maxChartSize, maxFileSize, readArchiveFiles, withoutBom } from './archive.ts';
import { type Chart, ChartError, type ChartFile, withPrefix } from './chart.ts';
import { parseIgnoreRules } from './ignore.ts';
import {
  type ChartLock,
  type ChartMetadata,
  parseLock,
  parseMetadata,
  validateMetadata,
} from './metadata.ts';
import { hasCorrection } from '../../../lib/corrections.ts';

/** A file system and a working directory. A `Process` is one. */
export interface ChartSource {
  readonly files: Pick<Files, 'read' | 'stat' | 'list' | 'writtenAt'>;
  readonly cwd: string;
  readonly machine?: { readonly revision: number };
}

const maxFiles = 5000;
/** Matches the files that Helm itself interprets. It loads the others only for `.Files`. */
const chartPart =
  /^(charts\/[^/]+\/)*((templates|crds)\/.*|(Chart|requirements)\.(yaml|lock)|values\.(yaml|schema\.json)|charts\/[^/]+\.tgz)$/;

/** Loads the folder or archive at `path`. Throws a ChartError. */
export function loadChart(source: ChartSource, path: string): Chart {
  const { files } = source;
  const at = normalizePath(path, source.cwd);
  const entry = files.stat(at);
  if (entry === undefined) throw new ChartError(`stat ${path}: no such file or directory`);
  return entry.type === 'directory'
    ? loadDirectory(source, at)
    : loadArchiveFile(path, readFile(source, at));
}

/** Loads the folder at an absolute path. */
export function loadDirectory(source: ChartSource, at: string): Chart {
  const definition = normalizePath('Chart.yaml', at);
  if (source.files.stat(definition) === undefined) {
    const problem =
      source.files.stat(at)?.type === 'file' ? 'not a directory' : 'no such file or directory';
    throw new ChartError(`unable to detect chart at ${definition}: open ${definition}: ${problem}`);
  }
  return loadSupportedFiles(readDirectoryFiles(source, at));
}

/** Makes a file acceptable, as it is to the sessions up to 1.0.0. UTF-16 stays as it is. */
export const withoutInvalidBytes = (text: string): string =>
  /^[\udcfe\udcff]{2}/.test(text) ? text : text.replaceAll(/[\udc80-\udcff]/gu, '\ufffd');

/** Reads a file, with Go's errors. */
export function readFile({ files, cwd, machine }: ChartSource, path: string): string {
  const at = normalizePath(path, cwd);
  const text = files.read(at);
  const isLenient =
    machine && !hasCorrection(machine, 'helmNeedsUnicode') && /\.(ya?ml|tpl)$/.test(path);
  if (text !== undefined) return isLenient ? withoutInvalidBytes(text) : text;
  const type = files.stat(at)?.type;
  if (type === 'directory') throw new ChartError(`read ${path}: is a directory`);
  throw new ChartError(
    `open ${path}: ${type === undefined ? 'no such file or directory' : 'permission denied'}`,
  );
}

function loadArchiveFile(path: string, data: string): Chart {
  if (!isGzip(data)) {
    if (/\.ya?ml$/.test(path))
      throw new ChartError(
        `file '${path}' seems to be a YAML file, but expected a gzipped archive`,
      );
    throw new ChartError(
      `file '${path}' does not appear to be a gzipped archive; got '${contentTypeOf(data)}'`,
    );
  }
  let files: ChartFile[];
  try {
    files = readArchiveFiles(data);
  } catch (error) {
    throw error instanceof ChartError ? new ChartError('unable to load chart archive') : error;
  }
  return loadSupportedFiles(files);
}

/** Guesses as Go's http.DetectContentType does. Helm pads a short file with zeros first. */
function contentTypeOf(data: string): string {
  if (data.startsWith('PK\x03\x04')) return 'application/zip';
  if (/^\s*<(!doctype html|html|head|body)[ >]/i.test(data)) return 'text/html; charset=utf-8';
  const isBinary = data.length < 512 || /[\0-\x08]/.test(data.slice(0, 512));
  return isBinary ? 'application/octet-stream' : 'text/plain; charset=utf-8';
}

/** Loads the content of a .tgz file. Throws a ChartError. */
export const loadArchive = (data: string): Chart =>
  loadSupportedFiles(withPrefix('unable to load chart archive', () => readArchiveFiles(data)));

/** Returns the files below a folder that .helmignore does not exclude. */
export function readDirectoryFiles(source: ChartSource, top: string): ChartFile[] {
  const { files } = source;
  const isIgnored = parseIgnoreRules(files.read(`${top}/.helmignore`) ?? '');
  const found: ChartFile[] = [];
  let [count, size] = [0, 0];
  const walk = (folder: string, depth: number): void => {
    for (const base of (files.list(`${top}/${folder}`) ?? []).toSorted()) {
      count = checkLimit(count + 1, maxFiles, 'files in one chart');
      const name = folder + base;
      const path = `${top}/${name}`;
      const isDirectory = files.stat(path)?.type === 'directory';
      if (isIgnored(name, isDirectory)) continue;
      if (isDirectory) {
        walk(`${name}/`, checkNesting(depth + 1));
        continue;
      }
      const { value: data, markUsed } = readAhead(() =>
        withPrefix(`error reading ${name}`, () => readFile(source, path)),
      );
      if (chartPart.test(name)) markUsed();
      if (data.length > maxFileSize)
        throw new ChartError(
          `chart file ${goQuote(base)} is larger than the maximum file size ${maxFileSize}`,
        );
      size = checkLimit(size + data.length, maxChartSize, 'bytes in one chart');
      found.push({ name, data: withoutBom(data), modTime: files.writtenAt(path), markUsed });
    }
  };
  walk('', 0);
  return found;
}

function loadSupportedFiles(files: readonly ChartFile[]): Chart {
  const file = files.find(({ name }) => name === 'Chart.yaml');
  if (file === undefined)
    throw new ChartError('unable to detect chart version, no Chart.yaml found');
  const { apiVersion } = withPrefix('cannot load Chart.yaml', () => parseMetadata(file.data));
  if (!['', 'v1', 'v2'].includes(apiVersion))
    throw new ChartError(
      apiVersion === 'v3' ? 'invalid chart apiVersion' : 'unsupported chart version',
    );
  return loadFiles(files);
}

/** Builds a chart from its files, whose names start inside the chart: `Chart.yaml`. */
export function loadFiles(raw: readonly ChartFile[], depth = 0): Chart {
  const find = (name: string) => raw.find((file) => file.name === name);
  const parse = <Parsed>(name: string, parser: (text: string) => Parsed): Parsed | undefined => {
    const file = find(name);
    return file && withPrefix(`cannot load ${name}`, () => parser(file.data));
  };
  const written = parse('Chart.yaml', parseMetadata);
  const lock = parse('Chart.lock', parseLock) ?? parse('requirements.lock', parseLock);
  const values = parse('values.yaml', parseValuesFile) ?? {};
  const dependencies = parse('requirements.yaml', parseMetadata)?.dependencies;
  if (written === undefined) throw new ChartError('Chart.yaml file is missing');
  const metadata: ChartMetadata = {
    ...written,
    apiVersion: written.apiVersion || 'v1',
    ...(dependencies && { dependencies }),
  };
  validateMetadata(metadata);
  const isOtherFile = ({ name }: ChartFile) =>
    /^requirements\.(yaml|lock)$/.test(name)
      ? metadata.apiVersion === 'v1'
      : !/^(templates\/|charts\/(?!.*\.prov$)|(Chart\.(yaml|lock)|values\.(yaml|schema\.json))$)/.test(
          name,
        );
  return {
    metadata,
    lock,
    templates: raw.filter(({ name }) => name.startsWith('templates/')),
    values,
    schema: find('values.schema.json'),
    files: raw.filter(isOtherFile),
    modTime: find('Chart.yaml')?.modTime ?? 0,
    raw,
    subcharts: loadSubcharts(raw, metadata.name, checkLimit(depth + 1, 20, 'levels of subcharts')),
  };
}

function loadSubcharts(raw: readonly ChartFile[], parent: string, depth: number): Chart[] {
  const groups = new Map<string, ChartFile[]>();
  for (const file of raw) {
    const [, entry, name = ''] = /^charts\/([^/_.][^/]*)(?:\/(.*))?$/.exec(file.name) ?? [];
    if (entry === undefined || file.name.endsWith('.prov')) continue;
    if (!groups.has(entry)) groups.set(entry, []);
    groups.get(entry)?.push({ ...file, name });
  }
  return [...groups].map(([entry, files]) =>
    withPrefix(`error unpacking subchart ${entry} in ${parent}`, () =>
      loadFiles(entry.endsWith('.tgz') ? readArchiveFiles(files[0]?.data ?? '') : files, depth),
    ),
  );
}

/** Returns the `chart` of a release's JSON. */
export function chartToJson(chart: Chart): JsonObject {
  const encode = ({ name, data, modTime }: ChartFile) => ({
    name,
    data: encodeBase64(data),
    modtime: formatTime(modTime),
  });
  const { schema, templates, files } = chart;
  return {
    metadata: chart.metadata as unknown as JsonObject,
    lock: (chart.lock as JsonObject | undefined) ?? null,
    templates: templates.length === 0 ? null : templates.map(encode),
    values: valuesToJson(chart.values),
    schema: schema === undefined ? null : encodeBase64(schema.data),
    schemamodtime: schema === undefined ? '0001-01-01T00:00:00Z' : formatTime(schema.modTime),
    files: files.length === 0 ? null : files.map(encode),
    modtime: formatTime(chart.modTime),
  };
}

/** Reads the `chart` of a release's JSON. */
export function chartFromJson(json: JsonObject): Chart {
  const decode = ({ name, data, modtime }: JsonObject): ChartFile => ({
    name: String(name),
    data: decodeBase64(String(data ?? '')) ?? '',
    modTime: parseTime(String(modtime)) ?? 0,
  });
  const filesAt = (key: string) => ((json[key] ?? []) as readonly JsonObject[]).map(decode);
  const { metadata, lock, values, schema, schemamodtime, modtime } = json;
  return {
    metadata: metadata as unknown as ChartMetadata,
    lock: (lock ?? undefined) as ChartLock | undefined,
    templates: filesAt('templates'),
    values: valuesFromJson((values ?? {}) as JsonObject),
    schema:
      typeof schema === 'string'
        ? decode({ name: 'values.schema.json', data: schema, modtime: schemamodtime })
        : undefined,
    files: filesAt('files'),
    modTime: parseTime(String(modtime)) ?? 0,
    raw: [],
    subcharts: [],
  };
}
