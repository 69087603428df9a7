/** Runs the file or the code that the command line names. */
import path from 'path';
import type { CommandLine } from '../images/node/process-start.ts';
import { pathToFileURL } from './builtins/file-url.ts';
import { evalModule } from './engine.ts';
import { loopHooks, moduleLoading } from './event-loop.ts';
import { compileCommonJs, exposeCommonJs, Module } from './loader/commonjs.ts';
import { importModule, prepareModule } from './loader/es-modules.ts';
import { formatOf, resolveRequire } from './loader/resolve.ts';
import { cleanSource, readSource, runSource } from './loader/sources.ts';
import { exitState } from './process/exit.ts';
import { prepareInput } from './process/stdio.ts';
import { startRepl } from './repl.ts';

/** Waits for an ES module, which may wait at its top level. */
function awaitModule(load: () => unknown): void {
  exitState.pendingModules += 1;
  Promise.resolve()
    .then(load)
    .finally(() => (exitState.pendingModules -= 1))
    .catch((error: unknown) => {
      moduleLoading.deliveredErrors.add(error);
      loopHooks.onUncaught(error);
    });
}

function checkModuleSyntax(text: string, name: string): void {
  try {
    // An import that fails keeps the module from running.
    evalModule(prepareModule(text, name, 'import "node:";'), name);
  } catch (error) {
    if (error instanceof SyntaxError) throw error;
  }
}

function runMain({ action, source, inputType }: CommandLine): void {
  const file = source?.name ?? resolveRequire(process.argv[1] ?? '', '/', []);
  const text = source ? cleanSource(source.text, file) : readSource(file);
  const compiled = compileCommonJs(text, file, source ? inputType : formatOf(file));
  if (action === 'check') return compiled ? undefined : checkModuleSyntax(text, file);
  prepareInput(text, () => {
    if (compiled === undefined) {
      const url = pathToFileURL(file).href;
      if (action === 'print') throw new SyntaxError('--print cannot be used with ESM input');
      awaitModule(() => (source ? evalModule(prepareModule(text, url), url) : importModule(url)));
    } else if (source) {
      exposeCommonJs(file);
      const value = runSource(text, file);
      if (action === 'print') console.log(value);
    } else Module.runMain(file, compiled);
  });
}

export function runCommand(command: CommandLine): void {
  const { action, source, args, requires, imports } = command;
  const run = (): void => {
    const hasFile = !source && (args[0] ?? '-') !== '-';
    if (source || hasFile) runMain(command);
    if (action === 'repl' && !hasFile) startRepl();
  };
  for (const name of requires) new Module(path.resolve('[preload]')).require(name);
  if (imports.length === 0) return run();
  awaitModule(async () => {
    for (const name of imports) await importModule(name);
    run();
  });
}
