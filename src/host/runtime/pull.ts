/** Pulls an image into one of containerd's namespaces. Errors have the wording of containerd 2.1. */
import { Actor } from '../../kernel/index.ts';
import { reportNotSimulated } from '../notes/not-simulated.ts';
import type { Process } from '../processes/process.ts';
import type { RegistryConfig } from './containerd/config.ts';
import { logRecord } from './containerd/log.ts';
import { type RegistryHost, registryHostsOf } from './containerd/registry-hosts.ts';
import { type Resolution, mainError, resolveImage } from './containerd/resolver.ts';
import { registryHostSettings } from './containerd/settings.ts';
import type { Credentials } from './distribution/credentials.ts';
import { type Image, renameImage } from './image.ts';
import type { ImageStore } from './image-store.ts';
import { pullChart } from './pull-chart.ts';
import { type ImageReference, fullNameOf, parseReference } from './reference.ts';
import type { ImageRegistry } from './registry.ts';
import { type RuntimeResult, failure, success } from './runtime-error.ts';
import { currentCommand } from '../processes/command-tracer.ts';

/** The result of a successful pull. */
export interface PullResult {
  readonly image: Image;
  /** The duration of the pull, excluding the wait for other pulls. */
  readonly tookMs: number;
}

export interface PullRequest {
  readonly name: string;
  /** The process that talks to the registries, with its proxy variables and its log. */
  readonly process: Process;
  readonly registry: ImageRegistry;
  readonly hosts: RegistryConfig;
  /** The store whose images need no download. The caller adds the image to it. */
  readonly store: ImageStore;
  /** The download speed, in bytes per second. */
  readonly bandwidth: number;
  readonly credentials?: Credentials | undefined;
}

/** The start of the error for an image that the real registry may have. */
export const lackingImageNote = 'Kubarium does not have this image';

/** The error for a call that was in progress when `containerd` exited. */
export const connectionLost = failure('Unavailable', 'error reading from server: EOF');

/** Returns the hosts to ask for an image, and logs the problems of their hosts.toml. */
export function hostsFor(
  { process, hosts: config }: PullRequest,
  reference: ImageReference,
): readonly RegistryHost[] {
  const { hosts, file } = registryHostsOf(process.machine.files, config, reference.domain);
  if (file?.error !== undefined)
    logRecord(
      process,
      `level=error msg="failed to decode ${file.path}" error=${JSON.stringify(file.error)}`,
    );
  if (file !== undefined) reportNotSimulated(process, registryHostSettings, file.given, file.path);
  return hosts;
}

export function logSkippedHosts(process: Process, skipped: Resolution['errors']): void {
  for (const { kind, message, host } of skipped) {
    const error = JSON.stringify(kind === 'lacking' ? `${lackingImageNote} at this host` : message);
    logRecord(process, `level=info msg="trying next host" error=${error} host=${host}`);
  }
}

function resolve(request: PullRequest, reference: ImageReference): Resolution {
  const { process, registry } = request;
  const { machine, env } = process;
  const resolution = resolveImage(
    { machine, env, registry },
    hostsFor(request, reference),
    reference,
  );
  const { image, errors } = resolution;
  logSkippedHosts(process, image === undefined ? errors.slice(0, -1) : errors);
  return resolution;
}

export function outcomeOf(resolution: Resolution, reference: ImageReference): RuntimeResult<Image> {
  const { image } = resolution;
  if (image?.standInFor === fullNameOf(reference)) return success(image);
  if (image !== undefined)
    return success(renameImage(image, reference.repository, reference.tag ?? image.tag));
  const name = fullNameOf(reference);
  const { kind, message } = mainError(resolution);
  if (kind === 'lacking')
    return failure('NotFound', `${lackingImageNote}, but the real registry may have it: "${name}"`);
  return failure(
    kind === 'request' ? 'Unknown' : 'NotFound',
    `failed to pull and unpack image "${name}": failed to resolve reference "${name}": ${message}`,
  );
}

/** Starts a pull. Returns a function that aborts it. */
export function startPull(
  request: PullRequest,
  done: (outcome: RuntimeResult<PullResult>) => void,
): () => void {
  const { name, store, bandwidth } = request;
  const { machine, site } = request.process;
  const startedAt = site.now;
  const reference = parseReference(name);
  const resolution =
    typeof reference === 'string' ? { image: undefined, errors: [] } : resolve(request, reference);
  const resolved =
    typeof reference === 'string'
      ? failure('Unknown', `failed to parse image reference "${name}": ${reference}`)
      : outcomeOf(resolution, reference);
  const size = resolved.ok && !store.hasLayersOf(resolved.value) ? resolved.value.sizeBytes : 0;
  const waitedMs = resolution.errors.reduce((sum, error) => sum + error.waitedMs, 0);
  const random = site.randomFor('pull time', name);
  const resolveMs = waitedMs + (waitedMs > 0 && !resolved.ok ? 0 : random.between(350, 700));
  const downloadMs = random.jitter((size / bandwidth) * 1000, 0.3);
  const trace = (state: string) =>
    site.trace({
      type: 'pull',
      machine: machine.name,
      image: name,
      state,
      startedAt,
      dueAt: startedAt + resolveMs + downloadMs,
      sizeBytes: size,
    });
  const command = currentCommand();
  const ended = (outcome: RuntimeResult<PullResult>): void => {
    trace(outcome.ok ? 'done' : 'failed');
    if (outcome.ok && size > 0) machine.commands.reportChange(command);
    actor.stop();
    done(outcome);
  };
  const actor: Actor<typeof pullChart.machine> = new Actor(
    site,
    pullChart,
    `pull ${name}`,
    { resolveMs, downloadMs },
    () =>
      ended(
        resolved.ok ? success({ image: resolved.value, tookMs: site.now - startedAt }) : resolved,
      ),
  );
  trace(actor.value);
  return () => ended(connectionLost);
}
