/** Gives errors the `stack` that V8 gives them, without the frames of this API. */
import { locate, type SourcePosition } from '../loader/sources.ts';
import { reword } from './wording.ts';

type CallSite = NodeJS.CallSite;

const maxFrames = 10;

/** The place in the program at which each error was created. */
export const errorPositions = new WeakMap<object, SourcePosition>();

const positionOf = (site: CallSite): SourcePosition =>
  locate(site.getFileName() ?? '', site.getLineNumber() ?? 1, site.getColumnNumber() ?? 1);

function formatFrame(site: CallSite, { file, line, column } = positionOf(site)): string {
  const name = site.getFunctionName();
  const place = `${file}:${line}:${column}`;
  return name && !name.startsWith('<') ? `${name} (${place})` : place;
}

function isProgramFrame(site: CallSite): boolean {
  const file = site.getFileName();
  if (!file || file.startsWith('node:') || file === '<input>') return false;
  return !(site.getFunction()?.prototype instanceof Error);
}

function prepareStackTrace(error: Error, sites: CallSite[]): string {
  const frames = sites.filter(isProgramFrame).slice(0, maxFrames);
  const positions = frames.map(positionOf);
  const [position] = positions;
  reword(error, frames[0] === sites[0] ? position : undefined);
  if (position) errorPositions.set(error, position);
  const lines = frames.map((site, i) => formatFrame(site, positions[i]));
  return [Error.prototype.toString.call(error), ...(position ? lines : ['node:internal'])].join(
    '\n    at ',
  );
}

// Packages such as depd call these methods of V8.
Error.prepareStackTrace = (_, [site]) => Object.getPrototypeOf(site);
Object.assign(new Error().stack as unknown as object, {
  getThis: () => undefined,
  getTypeName: () => null,
  getMethodName: () => null,
  getEvalOrigin: () => undefined,
  isEval: () => false,
  isConstructor: () => false,
  isToplevel: () => true,
  toString(this: CallSite): string {
    return formatFrame(this);
  },
});

Error.prepareStackTrace = prepareStackTrace;
Error.stackTraceLimit = 2 * maxFrames;
