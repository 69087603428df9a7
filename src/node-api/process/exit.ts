/** The ways in which a program ends: by `process.exit`, by an error, or with nothing left to do. */
import type EventEmitter from 'events';
import { inspect } from 'node-inspect-extracted';
import { callHost } from '../engine.ts';
import { invalidType, nodeError } from '../errors.ts';
import { isAlive, loopHooks, runTask } from '../event-loop.ts';
import { writeOutput } from '../globals/console.ts';
import { missingPackages } from '../loader/resolve.ts';
import { sourceLine } from '../loader/sources.ts';
import { errorPositions } from '../stack/trace.ts';

const events: EventEmitter = process;
const maxExcerptLength = 1000;

export const exitState = { pendingModules: 0, isExiting: false };

const exitCode = (): number => Number(process.exitCode) | 0;

function emitExit(): void {
  if (exitState.isExiting) return;
  exitState.isExiting = true;
  events.emit('exit', exitCode());
}

export function exit(code: unknown = process.exitCode): void {
  if (!Number.isInteger(Number(code ?? 0))) throw invalidType('code', 'number', code);
  process.exitCode = Number(code ?? 0);
  emitExit();
  callHost('exit', exitCode());
}

/** Returns the line of code at which an error was created, with a caret under the place. */
function excerptOf(error: unknown): string {
  const position = errorPositions.get(error as object);
  const text = position && sourceLine(position);
  if (position === undefined || text === undefined || text.length > maxExcerptLength) return '';
  const margin = text.slice(0, position.column - 1).replace(/[^\t]/g, ' ');
  return `${position.file}:${position.line}\n${text}\n${margin}^\n\n`;
}

function describeUncaught(error: unknown): string {
  if (!(error instanceof Error)) return `Uncaught ${inspect(error)}`;
  const text = inspect(error);
  if (!errorPositions.get(error)?.file.startsWith('file:')) return text;
  return text
    .replace(
      /^ReferenceError: (require|module|exports|__dirname|__filename) is not defined/,
      '$& in ES module scope',
    )
    .replace(/^ReferenceError: require .*/, '$&, you can use import instead');
}

function crash(error: unknown, code: number): void {
  try {
    process.exitCode = code;
    writeOutput(2, `${excerptOf(error)}${describeUncaught(error)}\n\nNode.js ${process.version}\n`);
    const name = missingPackages.get(error as object);
    if (name !== undefined && name !== 'express') callHost('noteMissingPackage', name);
    if (code === 1) emitExit();
  } finally {
    callHost('exit', exitCode());
  }
}

function handleUncaught(error: unknown, origin = 'uncaughtException'): void {
  try {
    events.emit('uncaughtExceptionMonitor', error, origin);
    if (!events.emit('uncaughtException', error, origin)) crash(error, 1);
  } catch (fromListener) {
    crash(fromListener, 7);
  }
}

loopHooks.onUncaught = handleUncaught;

loopHooks.onUnhandledRejection = (reason, promise) => {
  if (events.emit('unhandledRejection', reason, promise)) return;
  const error =
    reason instanceof Error
      ? reason
      : nodeError(
          'ERR_UNHANDLED_REJECTION',
          `A promise was rejected with ${inspect(reason)}, and nothing handled that.`,
        );
  handleUncaught(error, 'unhandledRejection');
};

loopHooks.onIdle = () => {
  runTask(() => events.emit('beforeExit', exitCode()));
  if (isAlive()) return loopHooks.afterEvent();
  if (exitState.pendingModules > 0 && process.exitCode === undefined) {
    writeOutput(2, 'Warning: Detected unsettled top-level await\n');
    process.exitCode = 13;
  }
  runTask(emitExit);
  callHost('exit', exitCode());
};
