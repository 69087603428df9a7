/**
 * Pulls an image that a user has pushed, with requests over the simulated network. All other pulls
 * send no packets (`../pull.ts`). Errors have the wording of containerd 2.1.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Process } from '../../processes/process.ts';
import {
  type RegistryEndpoint,
  contactPublicRegistry,
  isLocalRegistry,
  registryStartedKey,
} from '../distribution/client.ts';
import {
  type RemoteImage,
  downloadImage,
  layersByDigest,
  publicImage,
  resolveLocalImage,
} from '../distribution/download.ts';
import { userRepositoryAt } from '../distribution/hub.ts';
import { RegistryError } from '../distribution/registry-error.ts';
import { type Image, noTag, renameImage } from '../image.ts';
import { reportTransfer } from '../image-transfer.ts';
import { publishedOf } from '../published.ts';
import {
  type PullRequest,
  type PullResult,
  connectionLost,
  hostsFor,
  logSkippedHosts,
  outcomeOf,
} from '../pull.ts';
import { type ImageReference, fullNameOf, parseReference } from '../reference.ts';
import { type RuntimeResult, failure, success } from '../runtime-error.ts';
import { findStandIn } from '../stand-ins.ts';
import { type RegistryHost, registryHostsOf } from './registry-hosts.ts';
import { containerdRelease } from './releases.ts';
import { type ResolveError, accessDenied, askHost, mayResolve, proxyFor } from './resolver.ts';

/** Whether a pull may be for an image that a user has pushed. */
export function needsRequests({ name, process, hosts }: PullRequest): boolean {
  const { machine } = process;
  const reference = parseReference(name);
  if (typeof reference === 'string') return false;
  if (userRepositoryAt(machine, reference.repository) !== undefined) return true;
  return (
    publishedOf(machine)?.get(registryStartedKey) === true &&
    registryHostsOf(machine.files, hosts, reference.domain).hosts.some(({ host }) =>
      isLocalRegistry(machine, host),
    )
  );
}

function describeError(error: RegistryError, reference: ImageReference): string {
  switch (error.kind) {
    case 'request':
      return `failed to do request: ${error.withRequest}`;
    case 'not-found':
      return `${fullNameOf(reference)}: not found`;
    case 'no-credentials':
      return `${accessDenied}: authorization failed: ${error.message}`;
    case 'status':
      return `unexpected status from ${error.method} request to ${error.url}: ${error.message}`;
    default:
      return error.message;
  }
}

function* askOverNetwork(
  request: PullRequest,
  target: RegistryHost,
  reference: ImageReference,
): Coroutine<RemoteImage | ResolveError> {
  const { process, registry } = request;
  const { machine, env } = process;
  const { host } = target;
  const { domain, path, tag = 'latest', digest } = reference;
  const isOrigin = host === domain || host === 'registry-1.docker.io';
  const endpoint: RegistryEndpoint = {
    ...target,
    process,
    userAgent: `containerd/v${process.parent?.program.release ?? containerdRelease}`,
    credentials: isOrigin ? request.credentials : undefined,
    query: isOrigin ? '' : `?ns=${domain}`,
  };
  try {
    if (isLocalRegistry(machine, host) && proxyFor(env, target) === undefined)
      return yield* resolveLocalImage(endpoint, reference, registry);
    const answer = askHost({ machine, env, registry }, target, reference);
    if ('kind' in answer) return answer;
    const head = { method: 'HEAD', path: `/${path}/manifests/${digest ?? tag}` };
    yield* contactPublicRegistry(endpoint, head);
    return publicImage(endpoint, reference, answer);
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
    const kind = error.kind === 'not-found' ? 'not-found' : 'request';
    return { kind, message: describeError(error, reference), host, waitedMs: 0 };
  }
}

/** @param downloading called when the size and the duration of the download are known. */
function* pull(
  request: PullRequest,
  reference: ImageReference,
  hosts: readonly RegistryHost[],
  downloading: (bytes: number, ms: number) => void,
): Coroutine<RuntimeResult<Image>> {
  const { machine, parent = request.process } = request.process;
  const errors: ResolveError[] = [];
  let remote: RemoteImage | undefined;
  for (const host of hosts.filter((one) => mayResolve(one, reference))) {
    const answer = yield* askOverNetwork(request, host, reference);
    if (!('kind' in answer)) {
      remote = answer;
      break;
    }
    errors.push(answer);
  }
  logSkippedHosts(parent, remote === undefined ? errors.slice(0, -1) : errors);
  if (remote === undefined)
    return outcomeOf({ image: findStandIn(machine, reference), errors }, reference);
  const present = layersByDigest(request.store.images);
  const lacking = remote.layers.filter(({ digest }) => !present.has(digest));
  const bytes = lacking.reduce((sum, layer) => sum + layer.bytes, 0);
  downloading(bytes, (bytes / remote.bandwidth) * 1000);
  const name = fullNameOf(reference);
  const transferred = new Set<string>();
  try {
    const image = yield* downloadImage(remote, present, (digest) => transferred.add(digest));
    reportTransfer(
      machine,
      { direction: 'pull', client: 'containerd', image: name },
      image,
      transferred,
    );
    const tag = reference.tag ?? (reference.digest === undefined ? 'latest' : noTag);
    return success(renameImage(image, reference.repository, tag));
  } catch (error) {
    if (!(error instanceof RegistryError)) throw error;
    const step = error.kind === 'invalid' ? '' : 'failed to copy: httpReadSeeker: failed open: ';
    return failure(
      'Unknown',
      `failed to pull and unpack image "${name}": ${step}${describeError(error, reference)}`,
    );
  }
}

/** Starts a pull in a process of its own. Returns a function that aborts it. */
export function startRegistryPull(
  request: PullRequest,
  done: (outcome: RuntimeResult<PullResult>) => void,
): () => void {
  const { name, process: parent } = request;
  const { machine, site } = parent;
  const reference = parseReference(name) as ImageReference;
  const hosts = hostsFor(request, reference);
  const startedAt = site.now;
  const progress = { dueAt: startedAt + 1_000, sizeBytes: 0 };
  const trace = (state: string) =>
    site.trace({ type: 'pull', machine: machine.name, image: name, state, startedAt, ...progress });
  let outcome: RuntimeResult<Image> = connectionLost;
  function* main(process: Process): Coroutine<number> {
    outcome = yield* pull({ ...request, process }, reference, hosts, (sizeBytes, ms) => {
      Object.assign(progress, { sizeBytes, dueAt: site.now + ms + 1 });
      trace('downloading');
    });
    return 0;
  }
  const program = { name: parent.program.name, main };
  const child = machine.spawn({ program, args: parent.args, parent });
  child.onExit(() => {
    trace(outcome.ok ? 'done' : 'failed');
    done(outcome.ok ? success({ image: outcome.value, tookMs: site.now - startedAt }) : outcome);
  });
  trace('resolving');
  return () => child.kill('SIGKILL');
}
