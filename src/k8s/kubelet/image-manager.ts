/**
 * Ensures that a container's image is on the node: pull policy, serialized pulls
 * (serializeImagePulls), backoff after failures, and their Events. Upstream:
 * pkg/kubelet/images/image_manager.go, puller.go, types.go.
 */
import type { Container, Pod, Secret } from '../../api/types.gen.ts';
import { noteInConsole } from '../../host/not-simulated.ts';
import { lackingImageNote } from '../../host/runtime/pull.ts';
import { type Credentials, credentialsIn } from '../../host/runtime/distribution/credentials.ts';
import {
  type ContainerRuntime,
  type ImageReference,
  type RuntimeResult,
  parseReference,
  type PullResult,
  rpcText,
} from '../../host/runtime/index.ts';
import { fullNameOf } from '../../host/runtime/reference.ts';
import { findStandIn, standInOptionsOf } from '../../host/runtime/stand-ins.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { EventDraft } from '../client/event-recorder.ts';
import { BackOff } from './back-off.ts';
import { events } from './events.ts';
import type { StartFailure } from './status.ts';
import { waitFor } from './task.ts';
import { decodeBase64 } from '../../lib/formats/base64.ts';
import { formatGoDuration } from '../../lib/go/duration.ts';

type Done = (outcome: RuntimeResult<PullResult>) => void;

interface ImagePull {
  readonly image: string;
  readonly credentials: Credentials | undefined;
}

/** Returns the credentials that an image pull Secret has for an image's registry. */
export function credentialsOf(
  { type, data }: Secret,
  image: ImageReference,
): Credentials | undefined {
  if (type !== 'kubernetes.io/dockerconfigjson') return undefined;
  return credentialsIn(decodeBase64(data?.['.dockerconfigjson'] ?? '') ?? '', image.domain);
}

const describeLackingImage = (image: string): string =>
  `Kubarium does not have the image ${image}, so its Pods cannot start. If the name is right, ` +
  `and you did not build it here, "standin ${image}" starts them without the real program.`;

export class ImageManager {
  readonly backOff = new BackOff();
  private readonly runtime: ContainerRuntime;
  private readonly release: string;
  private readonly lastErrors = new Map<string, string>();
  private readonly queue: (ImagePull & { readonly done: Done })[] = [];
  /** How many more pulls may start now. */
  private freeSlots: number;

  constructor(runtime: ContainerRuntime, maxParallelPulls: number, release: string) {
    this.release = release;
    this.freeSlots = maxParallelPulls;
    this.runtime = runtime;
  }

  /** Pulls the image if needed. Returns the failure, or undefined once the image is present. */
  *ensureImageExists(
    pod: Pod,
    container: Container,
    recordEvent: (draft: EventDraft) => void,
    pullSecrets: readonly Secret[] = [],
  ): Coroutine<StartFailure | undefined> {
    const { image = '', imagePullPolicy } = container;
    const parsed = parseReference(image);
    if (typeof parsed === 'string') {
      const draft = events.invalidImage(image, parsed);
      recordEvent(draft);
      return { reason: 'InvalidImageName', message: draft.message };
    }
    const key = `${pod.metadata.uid}_${image}`;
    const isReplaced = this.prepareStandIn(key, parsed, imagePullPolicy === 'Never');
    const isPresent = this.runtime.findImage(image) !== undefined;
    if (isReplaced || imagePullPolicy === 'Never' || (imagePullPolicy !== 'Always' && isPresent)) {
      if (isPresent) {
        recordEvent(events.alreadyPresent(image, this.release));
        return undefined;
      }
      const draft = events.neverPull(image);
      recordEvent(draft);
      return { reason: 'ErrImageNeverPull', message: draft.message };
    }
    const [credentials] = pullSecrets.flatMap((secret) => credentialsOf(secret, parsed) ?? []);
    return yield* this.pull(key, { image, credentials }, recordEvent);
  }

  /**
   * Lets an image's stand-in start despite a back-off or the pull policy Never, since the learner
   * has asked for it. Returns whether it replaces an image that a pull would find.
   */
  private prepareStandIn(key: string, reference: ImageReference, isNever: boolean): boolean {
    const { runtime } = this;
    const standIn = findStandIn(runtime.machine, reference);
    if (standIn === undefined) return false;
    this.backOff.drop(key);
    const name = fullNameOf(reference);
    const isReplaced = standInOptionsOf(runtime.machine, name)?.replacesImage === true;
    const local = runtime.findImage(name);
    if (isReplaced ? local?.standInFor !== name : isNever && local === undefined)
      runtime.loadImage(standIn);
    return isReplaced;
  }

  private *pull(
    key: string,
    request: ImagePull,
    recordEvent: (draft: EventDraft) => void,
  ): Coroutine<StartFailure | undefined> {
    const { site } = this.runtime.machine;
    const { image } = request;
    if (this.backOff.isInBackOffSinceUpdate(key, site.now)) {
      const draft = events.pullBackOff(image);
      recordEvent(draft);
      const last = this.lastErrors.get(key);
      const message = last === undefined ? draft.message : `${draft.message}: ${last}`;
      return { reason: 'ImagePullBackOff', message };
    }
    this.lastErrors.delete(key);
    recordEvent(events.pulling(image));
    const startedAt = site.now;
    const outcome = yield* waitFor<RuntimeResult<PullResult>>((done) =>
      this.enqueue(request, done),
    );
    if (!outcome.ok) {
      const message = rpcText(outcome.error);
      recordEvent(events.pullFailed(image, message));
      if (message.includes(lackingImageNote)) noteInConsole({ site }, describeLackingImage(image));
      this.backOff.next(key, site.now, site.now);
      this.lastErrors.set(key, `ErrImagePull: ${message}`);
      return { reason: 'ErrImagePull', message };
    }
    const millis = (ms: number) => formatGoDuration(Math.floor(ms));
    const {
      tookMs,
      image: { sizeBytes },
    } = outcome.value;
    recordEvent(events.pulled(image, millis(tookMs), millis(site.now - startedAt), sizeBytes));
    return undefined;
  }

  private enqueue(request: ImagePull, done: Done): void {
    this.queue.push({ ...request, done });
    this.pullNext();
  }

  private pullNext(): void {
    const [next] = this.queue;
    if (this.freeSlots === 0 || next === undefined) return;
    this.freeSlots -= 1;
    this.queue.shift();
    const done: Done = (outcome) => {
      this.freeSlots += 1;
      next.done(outcome);
      this.pullNext();
    };
    this.runtime.pullImage(next.image, done, undefined, next.credentials);
  }
}
