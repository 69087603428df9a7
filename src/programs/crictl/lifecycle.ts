/** `crictl stop`, `stopp`, `rm`, `rmp`, `rmi` and `pull`. */
import { Inbox, type Process, take } from '../../host/index.ts';
import {
  type Container,
  type ContainerRuntime,
  type RuntimeResult,
  referenceOf,
  rpcText,
  type Sandbox,
} from '../../host/runtime/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { ParsedArgs } from '../../shell/command.ts';
import { findByIdPrefix, notFoundMessage, CrictlError } from './errors.ts';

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
  { operands, has }: ParsedArgs,
  what: 'container' | 'sandbox',
): readonly (readonly [name: string, one: T])[] {
  if (has('a')) return [...all].map(([id, one]) => [id, one] as const);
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
  words: ParsedArgs,
): Coroutine<void> {
  const graceMs = Number(words.value('t') ?? 0) * 1000;
  for (const [name, container] of selectTargets(runtime.containers, words, 'container')) {
    yield* stop(runtime, container, graceMs);
    process.print(`${name}\n`);
  }
}

/** `crictl rm [-f] ID…`. */
export function* removeContainers(
  process: Process,
  runtime: ContainerRuntime,
  words: ParsedArgs,
): Coroutine<void> {
  for (const [name, container] of selectTargets(runtime.containers, words, 'container')) {
    if (container.state === 'running') {
      if (!words.has('f')) {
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
  words: ParsedArgs,
): Coroutine<void> {
  for (const [name, sandbox] of selectTargets(runtime.sandboxes, words, 'sandbox')) {
    yield* stopPod(process, runtime, name, sandbox);
  }
}

/** `crictl rmp [-f] ID…`. */
export function* removePods(
  process: Process,
  runtime: ContainerRuntime,
  words: ParsedArgs,
): Coroutine<void> {
  for (const [name, sandbox] of selectTargets(runtime.sandboxes, words, 'sandbox')) {
    if (sandbox.isReady) {
      if (!words.has('f')) {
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
  words: ParsedArgs,
): Coroutine<void> {
  const used = new Set([...runtime.containers.values()].map(({ image }) => image));
  const isPruning = words.has('P') || words.has('q');
  const named = words.operands.map((name) => {
    const image = runtime.findImage(name) ?? runtime.findImageByDigest(name);
    if (image === undefined) throw new CrictlError(`no such image ${name}`);
    return image;
  });
  const wanted = isPruning
    ? runtime.localImages.filter(
        (image) => !used.has(image) && !image.repository.endsWith('/pause'),
      )
    : words.has('a')
      ? runtime.localImages
      : named;
  for (const image of wanted) {
    runtime.removeImage(image);
    process.print(`Deleted: ${referenceOf(image)}\n`);
  }
}

/** `crictl pull NAME`. */
export function* pull(
  process: Process,
  runtime: ContainerRuntime,
  words: ParsedArgs,
): Coroutine<void> {
  const [name = ''] = words.operands;
  const outcome = yield* callRuntime<{ readonly image: { readonly digest: string } }>((done) =>
    runtime.pullImage(name, done),
  );
  if (!outcome.ok) throw new CrictlError(`pulling image: ${rpcText(outcome.error)}`);
  process.print(`Image is up to date for ${outcome.value.image.digest}\n`);
}
