/** The library's entry point. It checks each call's arguments at once, and runs the calls in order. */
import { writeFile } from 'node:fs/promises';
import { UsageError } from '../cli/command.ts';
import { selectWorld } from '../cli/open-world.ts';
import { ScriptWorld } from '../cli/script-world.ts';
import { sizeProblem } from '../session/session-limits.ts';
import {
  boolean,
  check,
  nonEmptyText,
  numberFrom,
  readOptions,
  text,
  wholeNumber,
} from './arguments.ts';
import { Clock } from './clock.ts';
import { applyFault, readFault } from './faults.ts';
import { readContent, readMachineFile, writeMachineFile } from './files.ts';
import type * as Declared from './kubarium.d.ts';
import { copyObject, findObjects, scopeRules } from './objects.ts';
import { runCommand } from './run-command.ts';

interface OpenCluster {
  readonly booted: ScriptWorld;
  readonly clock: Clock;
  server?: Declared.Server | undefined;
}

export const createCluster: typeof Declared.createCluster = async (options = {}) => {
  const { world, seed } = readOptions(options, { world: text, seed: wholeNumber() });
  try {
    const booted = new ScriptWorld(selectWorld(world, seed));
    return clusterOf({ booted, clock: new Clock(booted.world) });
  } catch (problem) {
    return throwPublicError(problem);
  }
};

function throwPublicError(problem: unknown): never {
  throw problem instanceof UsageError ? new Error(problem.message) : problem;
}

/** @param open becomes undefined when the cluster closes, which frees the world. */
function clusterOf(open: OpenCluster | undefined): Declared.Cluster {
  let lastCall: Promise<unknown> = Promise.resolve();

  function inOrder<T>(call: () => T | Promise<T>): Promise<T> {
    const result = lastCall.then(call).catch(throwPublicError);
    lastCall = result.catch(() => undefined);
    return result;
  }

  const whileOpen = <T>(call: (cluster: OpenCluster) => T | Promise<T>): Promise<T> =>
    inOrder(() => {
      if (open === undefined) throw new Error('the cluster is closed');
      return call(open);
    });

  async function stopServing(): Promise<void> {
    await open?.server?.close();
    if (open !== undefined) open.server = undefined;
  }

  const close = (): Promise<void> =>
    inOrder(async () => {
      await stopServing();
      open = undefined;
    });

  return {
    async run(command, options = {}) {
      check('the command', command, text);
      const settings = readOptions(options, { stdin: text, timeoutMs: numberFrom(1) });
      return await whileOpen(({ booted, clock }) => runCommand(booted, clock, command, settings));
    },
    async write(path, content, options = {}) {
      check('the path', path, nonEmptyText);
      const copy = readContent(content);
      const { machine } = readOptions(options, { machine: text });
      await whileOpen(({ booted }) => writeMachineFile(booted, path, copy, machine));
    },
    async read(path, options = {}) {
      check('the path', path, nonEmptyText);
      const { machine } = readOptions(options, { machine: text });
      return await whileOpen(({ booted }) => readMachineFile(booted.world, path, machine));
    },
    async now() {
      return await whileOpen(({ booted: { engine } }) => Math.floor(engine.epoch + engine.now));
    },
    async advance(ms) {
      check('the time in ms', ms, numberFrom(0));
      await whileOpen(({ clock }) => clock.advance(ms));
    },
    async fault(fault) {
      const copy = readFault(fault);
      await whileOpen(({ booted }) => applyFault(booted, copy));
    },
    async get<T>(kind: string, name: string, options: Declared.GetOptions = {}) {
      check('the kind', kind, text);
      check('the name', name, nonEmptyText);
      const scope = readOptions(options, scopeRules);
      return await whileOpen(({ booted: { engine } }) => {
        const found = findObjects(engine, kind, scope).find((one) => one.metadata.name === name);
        return found && (copyObject(found) as T);
      });
    },
    async list<T>(kind: string, options: Declared.ListOptions = {}) {
      check('the kind', kind, text);
      const scope = readOptions(options, { ...scopeRules, allNamespaces: boolean });
      return await whileOpen(
        ({ booted }) => findObjects(booted.engine, kind, scope).map(copyObject) as T[],
      );
    },
    async save(file) {
      if (file !== undefined) check('the file', file, nonEmptyText);
      return await whileOpen(({ booted }) => save(booted, file));
    },
    async serve(options = {}) {
      const settings = readOptions(options, {
        port: wholeNumber(65_535),
        http: boolean,
        speed: numberFrom(0),
      });
      const { url, kubeconfig } = await whileOpen(async (cluster) => {
        if (cluster.server)
          throw new Error(`the cluster is already served at ${cluster.server.url}`);
        const { serve } = await import('./serve.ts');
        return (cluster.server = await serve(cluster.booted, cluster.clock, settings));
      });
      let closed: Promise<void> | undefined;
      return { url, kubeconfig, close: () => (closed ??= inOrder(stopServing)) };
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

async function save(booted: ScriptWorld, file: string | undefined): Promise<string> {
  const session = booted.recordedSession();
  const problem = sizeProblem(session);
  if (problem !== undefined) throw new Error(`the session is too large: ${problem.detail}`);
  const json = `${JSON.stringify(session)}\n`;
  if (file !== undefined) await writeFile(file, json);
  return json;
}
