/** The content encodings in which the page's files are sent. */
import { promisify } from 'node:util';
import { brotliCompress, brotliDecompress, constants, gunzip, gzip } from 'node:zlib';

export interface Encoding {
  /** The name in `Accept-Encoding` and `Content-Encoding`. */
  readonly name: string;
  /** The suffix of a compressed copy, as web servers expect it. */
  readonly suffix: string;
  /** With `isSmallest`, it may take much longer. */
  readonly compress: (bytes: Buffer, isSmallest?: boolean) => Promise<Buffer>;
  readonly decompress: (bytes: Buffer) => Promise<Buffer>;
}

/** Level 10 saves 9% more than level 6, in 30 times the time. Level 11 saves another 2%, and doubles that. */
const brotliLevels = { quick: 6, smallest: 10 };

/** In the order of preference. Browsers accept Brotli only over HTTPS and from localhost. */
export const encodings: readonly Encoding[] = [
  {
    name: 'br',
    suffix: '.br',
    compress: (bytes, isSmallest) =>
      promisify(brotliCompress)(bytes, {
        params: {
          [constants.BROTLI_PARAM_QUALITY]: isSmallest ? brotliLevels.smallest : brotliLevels.quick,
          [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
        },
      }),
    decompress: promisify(brotliDecompress),
  },
  {
    name: 'gzip',
    suffix: '.gz',
    compress: (bytes) => promisify(gzip)(bytes),
    decompress: promisify(gunzip),
  },
];

/** Images and web fonts are compressed already, and only a debugger asks for a source map. */
export const isCompressible = (name: string): boolean =>
  /\.(html|js|css|json|txt|xml|svg|wasm|ttf)$/.test(name);

/** Returns the encoding that an `Accept-Encoding` header prefers, or undefined for none. */
export function chooseEncoding(header = ''): Encoding | undefined {
  const weights = new Map<string, number>();
  for (const entry of header.toLowerCase().split(',')) {
    const [name = '', weight = 'q=1'] = entry.split(';').map((part) => part.trim());
    weights.set(name, Number(/^q=([01](?:\.\d*)?)$/.exec(weight)?.[1] ?? 0));
  }
  const weightOf = (name: string): number => weights.get(name) ?? weights.get('*') ?? 0;
  return encodings
    .filter(({ name }) => weightOf(name) > 0 && weightOf(name) >= weightOf('identity'))
    .toSorted((a, b) => weightOf(b.name) - weightOf(a.name))[0];
}
