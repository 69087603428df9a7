/**
 * The script for `node --build-snapshot`. It boots the default world. A process that starts from the
 * snapshot continues as `kubarium run` in that world.
 */
// This import comes first, because other modules use the methods while they load.
import { removeArrayPolyfills } from './array-polyfills.ts';
import { startupSnapshot } from 'node:v8';
import { run } from '../commands/run.ts';
import { runAndExit } from '../run-and-exit.ts';
import { selectWorld } from '../open-world.ts';
import { ScriptWorld } from '../script-world.ts';

const booted = new ScriptWorld(selectWorld());
removeArrayPolyfills();

startupSnapshot.setDeserializeMainFunction(() => {
  // Without arguments, the process only shows that the snapshot loads.
  if (process.argv.length <= 2) console.log(booted.engine.world.hash);
  else void runAndExit(() => ({ run: (args) => run(args, booted) }));
});
