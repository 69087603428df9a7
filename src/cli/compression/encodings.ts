/** The content encodings in which the page's files are sent. */
import { promisify } from 'node:util';
import { brotliCompress, brotliDecompress, constants, gunzip, gzip } from 'node:zlib';

export interface Encoding {
  /** The name in `Accept-Encoding` and `Content-Encoding`. */
  readonly name: string;
  /** The suffix of a compressed copy, as web servers expect it. */
  readonly suffix: string;
  readonly compress: (bytes: Buffer) => Promise<Buffer>;
  readonly decompress: (bytes: Buffer) => Promise<Buffer>;
}

/** For the simulation, level 9 saves 4% more in four times the time, and level 11 12% in 35 times. */
const brotliLevel = 6;

/** In the order of preference. Browsers accept Brotli only over HTTPS and from localhost. */
export const encodings: readonly Encoding[] = [
  {
    name: 'br',
    suffix: '.br',
    compress: (bytes) =>
      promisify(brotliCompress)(bytes, {
        params: {
          [constants.BROTLI_PARAM_QUALITY]: brotliLevel,
          [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
        },
      }),
    decompress: promisify(brotliDecompress),
  },
  { name: 'gzip', suffix: '.gz', compress: promisify(gzip), decompress: promisify(gunzip) },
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
