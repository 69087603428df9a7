/** Guesses from a file's name and size whether a course's exercises need it. */
import type { LeftOutKind } from '../file-import.ts';
import type { SizedFile } from './listing.ts';

/** A larger file is data, unless it is a manifest or a packaged chart. */
const maxSourceBytes = 256 * 1024;

/** A list of what is needed could never be complete, so these patterns name what is not. */
const patterns: readonly (readonly [LeftOutKind, RegExp])[] = [
  ['media', /\.(png|jpe?g|gif|svg|webp|avif|ico|bmp|tiff?|psd|drawio|excalidraw)$/],
  ['media', /\.(mp[34]|mov|avi|mkv|webm|wav|ogg|woff2?|[ot]tf|eot)$/],
  ['binaries', /\.(zip|tar|gz|bz2|xz|zst|7z|rar|[jw]ar|iso|dmg|deb|rpm|msi|whl|nupkg)$/],
  ['binaries', /\.(exe|dll|pdb|so|dylib|[ao]|class|pyc|wasm)$/],
  ['generated', /\.(min\.(js|css)|(js|css)\.map|lock)$|-lock\.json$|\/go\.sum$/],
  ['generated', /\/(vendor|bower_components|wwwroot\/lib|\.?venv|\.terraform|\.idea)\//],
  ['documents', /\.(mdx?|markdown|rst|adoc|pdf|epub|(doc|ppt|xls)x?|od[tpsg])$|\/licen[cs]e$/],
];

export function kindOf({ path, size }: SizedFile): LeftOutKind | 'needed' {
  const name = `/${path.toLowerCase()}`;
  if (/\.(ya?ml|tgz)$/.test(name)) return 'needed';
  const kind = patterns.find(([, pattern]) => pattern.test(name))?.[0];
  return kind ?? (size > maxSourceBytes ? 'large' : 'needed');
}
