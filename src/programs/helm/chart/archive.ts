/** Chart archives (.tgz). Follows Helm's pkg/chart/loader/archive and pkg/chart/v2/util/save.go. */
import { gzipSync } from 'fflate';
import { normalizePath } from '../../../host/index.ts';
import { bytesOf, textOf } from '../../../kernel/bytes.ts';
import { LimitError } from '../../../kernel/limits.ts';
import { goQuote } from '../../../lib/go/text.ts';
import type { Json } from '../../../lib/json.ts';
import { type TarEntry, readTar, writeTar } from '../../../lib/formats/tar-archive.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { type Chart, ChartError, type ChartFile } from './chart.ts';
import { gunzipWithin } from '../../../lib/formats/gunzip.ts';

/** Helm's own limit for one file, in bytes. */
export const maxFileSize = 5 * 1024 * 1024;
/** The limit for all files of a chart. Helm's own is 100 MiB. */
export const maxChartSize = 20_000_000;

export const isGzip = (data: string): boolean => data.startsWith('\x1f\udc8b\x08');

export const withoutBom = (text: string): string => text.replace(/^\ufeff/, '');

export function gunzip(bytes: Uint8Array): Uint8Array {
  try {
    return gunzipWithin(bytes, maxChartSize, 'bytes in one chart');
  } catch (error) {
    throw error instanceof LimitError ? error : new ChartError('unexpected EOF');
  }
}

/** Returns the files of an archive, without their top folder. */
export function readArchiveFiles(data: string): ChartFile[] {
  if (!isGzip(data))
    throw new ChartError(
      data === '' ? 'EOF' : data.length < 10 ? 'unexpected EOF' : 'gzip: invalid header',
    );
  const entries = readTar(gunzip(bytesOf(data)));
  if (entries === undefined) throw new ChartError('archive/tar: invalid tar header');
  const files = entries.filter(({ type }) => type !== 'directory').map(fileOfEntry);
  if (files.length === 0) throw new ChartError('no files in chart archive');
  return files;
}

function fileOfEntry({ name, type, text, time }: TarEntry): ChartFile {
  const inner = name.split(/[/\\]/).slice(1).join('/');
  if (inner.startsWith('/')) throw new ChartError('chart illegally contains absolute paths');
  const path = normalizePath(inner, '/\0');
  if (path === '/\0')
    throw new ChartError(
      `chart illegally contains content outside the base directory: ${goQuote(name)}`,
    );
  if (!path.startsWith('/\0/')) throw new ChartError('chart illegally references parent directory');
  if (text.length > maxFileSize) {
    throw new ChartError(
      `decompressed chart file ${goQuote(name)} is larger than the maximum file size ${maxFileSize}`,
    );
  }
  return {
    name: path.slice(3),
    data: type === 'file' ? withoutBom(text) : '',
    modTime: time * 1000,
  };
}

/** Returns the files that Helm saves for a chart and its subcharts, in a folder with its name. */
export function savedFilesOf(chart: Chart, prefix = ''): ChartFile[] {
  const { metadata, lock, modTime, schema } = chart;
  const isLegacy = metadata.apiVersion === 'v1';
  const yamlFile = (name: string, value: object) => ({
    name,
    data: yamlText(value as Json),
    modTime,
  });
  const own = [
    yamlFile('Chart.yaml', isLegacy ? { ...metadata, dependencies: undefined } : metadata),
    ...(lock === undefined || isLegacy ? [] : [yamlFile('Chart.lock', lock)]),
    ...chart.raw.filter(({ name }) => name === 'values.yaml'),
    ...(schema === undefined ? [] : [schema]),
    ...chart.templates,
    ...chart.files,
  ];
  for (const file of chart.files) file.markUsed?.();
  const folder = `${prefix}${metadata.name}/`;
  return [
    ...own.map((file) => ({ ...file, name: folder + file.name })),
    ...chart.subcharts.flatMap((sub) => savedFilesOf(sub, `${folder}charts/`)),
  ];
}

/** Returns the content of a chart's .tgz file. */
export function writeArchive(chart: Chart): string {
  const entries = savedFilesOf(chart).map(({ name, data, modTime }): TarEntry => ({
    name,
    type: 'file',
    mode: 0o644,
    text: data,
    time: Math.floor(modTime / 1000),
  }));
  return textOf(gzipSync(writeTar(entries), { mtime: 0 }));
}

export const archiveNameOf = ({ metadata }: Chart): string =>
  `${metadata.name}-${metadata.version}.tgz`;
