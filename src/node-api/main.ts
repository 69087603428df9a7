/** Sets up Node's globals and modules, and runs the command when a process starts. */
// The other files use the globals while they load.
import './globals/index.ts';
import type { ProcessStart } from '../images/node/process-start.ts';
import { coreModules } from './builtins/index.ts';
import { runCommand } from './command.ts';
import { onHostEvent } from './event-loop.ts';
import { defineGlobals } from './globals/define.ts';
import { seedRandom } from './globals/random.ts';
import { registerBuiltins } from './loader/builtins.ts';
import { Module } from './loader/commonjs.ts';
import { networkGlobals, networkModules } from './net/index.ts';
import { startProcess } from './process/start.ts';

registerBuiltins({ ...coreModules, module: Module, ...networkModules });
defineGlobals({ crypto: coreModules.crypto.webcrypto, ...networkGlobals });

onHostEvent('start', (start: ProcessStart) => {
  seedRandom(start.seed);
  startProcess(start);
  runCommand(start.command);
});
