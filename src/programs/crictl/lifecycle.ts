/** `crictl stop`, `stopp`, `rm`, `rmp`, `rmi` and `pull`. */
import { Inbox, type Process, take } from '../../host/index.ts';
import {
  type Container,
  type ContainerRuntime,
  type RuntimeResult,
  rpcText,
  type Sandbox,
} from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { UrfaveArgs } from '../../lib/flags/urfave-flags.ts';
import { findByIdPrefix, notFoundMessage, CrictlError } from './errors.ts';
import { criImageOf, findImage, listImages } from './images.ts';

/** Calls a runtime method that takes a callback, and waits for its outcome. */
function* callRuntime<T>(
  ask: (done: (outcome: RuntimeResult<T>) => void) => void,
): Coroutine<RuntimeResult<T>> {
  const answer = new Inbox<RuntimeResult<T>>();
  ask((outcome) => answer.push(outcome));
  return (yield* take(answer)) as RuntimeResult<T>;
}

/** Returns the named containers or sandboxes, or all of them with `--all`. */
function selectTargets<T extends Container | Sandbox>(
  all: ReadonlyMap<string, T>,
  { operands, has }: UrfaveArgs,
  what: 'container' | 'sandbox',
): readonly (readonly [name: string, one: T])[] {
  if (has('all')) return [...all].map(([id, one]) => [id, one] as const);
  if (operands.length === 0) throw new CrictlError('ID cannot be empty');
  return operands.map((id) => {
    const one = findByIdPrefix(all, id);
    if (one === undefined)
      throw new CrictlError(`getting ${what} status "${id}": ${notFoundMessage(what, id)}`);
    return [id, one] as const;
  });
}

function* stop(runtime: ContainerRuntime, { id }: Container, graceMs: number): Coroutine<void> {
  const outcome = yield* callRuntime<undefined>((done) => runtime.stopContainer(id, graceMs, done));
  if (!outcome.ok)
    throw new CrictlError(`stopping the container "${id}": ${rpcText(outcome.error)}`);
}

/** `crictl stop [-t SECONDS] ID…`. The default grace period is zero. */
export function* stopContainers(
  process: Process,
  runtime: ContainerRuntime,
  words: UrfaveArgs,
): Coroutine<void> {
  const graceMs = Number(words.value('timeout') ?? 0) * 1000;
  for (const [name, container] of selectTargets(runtime.containers, words, 'container')) {
    yield* stop(runtime, container, graceMs);
    process.print(`${name}\n`);
  }
}

/** `crictl rm [-f] ID…`. */
export function* removeContainers(
  process: Process,
  runtime: ContainerRuntime,
  words: UrfaveArgs,
): Coroutine<void> {
  for (const [name, container] of selectTargets(runtime.containers, words, 'container')) {
    if (container.state === 'running') {
      if (!words.has('force')) {
        throw new CrictlError(`container "${name}" is running, please stop it first`);
      }
      yield* stop(runtime, container, 0);
    }
    runtime.removeContainer(container.id);
    process.print(`${name}\n`);
  }
}

function* stopPod(
  process: Process,
  runtime: ContainerRuntime,
  name: string,
  { id }: Sandbox,
): Coroutine {
  const outcome = yield* callRuntime<undefined>((done) => runtime.stopPodSandbox(id, done));
  if (!outcome.ok) {
    throw new CrictlError(`stopping the pod sandbox "${name}": ${rpcText(outcome.error)}`);
  }
  process.print(`Stopped sandbox ${name}\n`);
}

/** `crictl stopp ID…`: stops sandboxes and their containers. */
export function* stopPods(
  process: Process,
  runtime: ContainerRuntime,
  words: UrfaveArgs,
): Coroutine<void> {
  for (const [name, sandbox] of selectTargets(runtime.sandboxes, words, 'sandbox')) {
    yield* stopPod(process, runtime, name, sandbox);
  }
}

/** `crictl rmp [-f] ID…`. */
export function* removePods(
  process: Process,
  runtime: ContainerRuntime,
  words: UrfaveArgs,
): Coroutine<void> {
  for (const [name, sandbox] of selectTargets(runtime.sandboxes, words, 'sandbox')) {
    if (sandbox.isReady) {
      if (!words.has('force')) {
        throw new CrictlError(`pod sandbox "${name}" is running, please stop it first`);
      }
      yield* stopPod(process, runtime, name, sandbox);
    }
    runtime.removePodSandbox(sandbox.id);
    process.print(`Removed sandbox ${name}\n`);
  }
}

/** `crictl rmi NAME…`. `--prune` removes the images that no container uses. */
export function* removeImages(
  process: Process,
  runtime: ContainerRuntime,
  words: UrfaveArgs,
): Coroutine<void> {
  const used = new Set([...runtime.containers.values()].map(({ image }) => image.digest));
  const named = words.operands.map((name) => {
    const image = findImage(runtime, name);
    if (image === undefined) throw new CrictlError(`no such image ${name}`);
    return criImageOf(runtime, image);
  });
  const isForAll = words.has('all') || words.has('prune');
  if (!isForAll && named.length === 0) throw new CrictlError('ImageID cannot be empty');
  const all = listImages(runtime).filter(
    ({ image, isPinned }) => !words.has('prune') || !(isPinned || used.has(image.digest)),
  );
  for (const { image, repoTags, repoDigests } of isForAll ? all : named) {
    runtime.removeImage(image);
    for (const name of repoTags.length > 0 ? repoTags : repoDigests)
      process.print(`Deleted: ${name}\n`);
  }
}

/** `crictl pull NAME`. */
export function* pull(
  process: Process,
  runtime: ContainerRuntime,
  words: UrfaveArgs,
): Coroutine<void> {
  const [name = ''] = words.operands;
  if (name === '') throw new CrictlError('image name cannot be empty');
  const outcome = yield* callRuntime<{ readonly image: { readonly digest: string } }>((done) =>
    runtime.pullImage(name, done),
  );
  if (!outcome.ok) throw new CrictlError(`pulling image: ${rpcText(outcome.error)}`);
  process.print(`Image is up to date for ${outcome.value.image.digest}\n`);
}
