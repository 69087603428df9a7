/** Tells a missing source of `COPY` that a compiler or a package manager makes from a mistake. */
import { normalizePath, parentOf } from '../../../host/files/files.ts';
import { isTypoOf } from '../../../lib/suggestions.ts';
import type { FileSource } from './file-source.ts';
import type { Instruction } from './instructions.ts';

const compiledFile = /\.([jwe]ar|class|dll|exe|so|bin|wasm|whl|deb|rpm|zip|tgz|tar(\.\w+)?)$/i;
const outputFolder =
  /\/(_?(target|build|dist|out|output)|bin|obj|publish(ed)?|release|node_modules|vendor|\.(next|nuxt|output|build))(\/|$)/i;
/** A large repository loses these when it is copied to the laptop. */
const lockFile = /(\.lock|-lock\.(json|yaml)|\/go\.sum)$/;

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Returns the names of the programs that a stage starts, or makes executable. */
function programNamesIn(instructions: readonly Instruction[]): string[] {
  return instructions.flatMap(({ keyword, args }) => {
    const text = args.join(' ');
    if (keyword === 'RUN') return /\bchmod +\S+ +([^\s;&]+)/.exec(text)?.[1] ?? [];
    if (keyword !== 'CMD' && keyword !== 'ENTRYPOINT') return [];
    return text.split(/[\s;&]+/).filter((word, i) => i === 0 || /^\.?\//.test(word));
  });
}

/**
 * Whether a path that the build context lacks is probably made outside the Dockerfile.
 * @param destination the absolute path to which it is copied.
 * @param instructions those of the stage.
 */
export function isMadeOutside(
  context: FileSource,
  written: string,
  destination: string,
  instructions: readonly Instruction[],
): boolean {
  const path = normalizePath(written);
  const name = baseName(path);
  // The file exists but is ignored, or lies outside the context.
  if (context.entry(path) !== undefined || /^(\.\.|~|\/home)\//.test(written)) return false;
  if (context.list(parentOf(path))?.some((other) => isTypoOf(name, other))) return false;
  if (compiledFile.test(path) || lockFile.test(path)) return true;
  const folder = outputFolder.exec(path);
  // A folder such as `build` or `bin` may also hold scripts and configuration.
  if (folder !== null && !/\.(sh|conf|ya?ml)$/.test(name)) return true;
  if (/\.[a-z]+$/i.test(name)) return false;
  const names = new Set([name, baseName(destination)]);
  return (
    /\/s?bin(\/[^/]*)?$/.test(destination) ||
    programNamesIn(instructions).some((program) => names.has(baseName(program)))
  );
}

/** Whether a path lies where a real image has more files than a simulated one. */
export const isSystemPath = (written: string): boolean =>
  /^\/(etc\/(ssl|pki|ca-certificates|nsswitch|mime)|usr\/(s?bin|lib|share\/(?!nginx))|lib|s?bin)/.test(
    normalizePath(written),
  );
