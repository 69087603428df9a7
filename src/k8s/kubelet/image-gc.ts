/**
 * Image garbage collection: deletes unused images, least recently used first, when the disk is
 * fuller than imageGCHighThresholdPercent. Upstream: pkg/kubelet/images/image_gc_manager.go.
 */
import { diskCapacityOf, diskUsageOf, type Image } from '../../host/runtime/index.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import type { EventDraft } from '../client/event-recorder.ts';
import { timing } from './config.ts';
import type { NodeContext } from './context.ts';
import { events } from './events.ts';

export interface ImageGcContext extends NodeContext {
  /** Writes an Event about the node. */
  recordNodeEvent(draft: EventDraft): void;
}

/** The state of a disk that is fuller than the high threshold. */
interface FullDisk {
  readonly capacity: number;
  readonly percent: number;
  /** The bytes above the low threshold. */
  readonly excess: number;
}

/** The first collection in a row that frees too little gives one Warning; later ones give both. */
const shortfallReasons = ['FreeDiskSpaceFailed', 'ImageGCFailed'];

export class ImageGcManager {
  private readonly kubelet: ImageGcContext;
  private readonly seenAt = new WeakMap<Image, number>();
  private readonly usedAt = new WeakMap<Image, number>();
  private hasObserved = false;
  /** Whether a collection is scheduled or running. */
  private isCollecting = false;
  /** The number of collections in a row that freed too little. */
  private shortfalls = 0;

  constructor(kubelet: ImageGcContext) {
    this.kubelet = kubelet;
  }

  /** Records new and used images. Schedules a collection if the disk is too full. */
  observe(usedBytes: number): void {
    const { runtime, machine, process, timers } = this.kubelet;
    const { seenAt, usedAt } = this;
    const { now } = machine.site;
    // Images from before the kubelet's start count as old enough to delete.
    for (const image of runtime.localImages)
      if (!seenAt.has(image)) seenAt.set(image, this.hasObserved ? now : -Infinity);
    for (const { image } of runtime.containers.values())
      if (seenAt.has(image)) usedAt.set(image, now);
    this.hasObserved = true;

    if (this.isCollecting || this.checkDisk(usedBytes) === undefined) return;
    this.isCollecting = true;
    const period = timing.imageGcPeriod;
    timers.after(period - ((now - process.startedAt) % period), 'image GC', () => {
      const disk = this.checkDisk(diskUsageOf(machine));
      if (disk === undefined) this.shortfalls = 0;
      else this.collect(disk);
      this.isCollecting = false;
      this.observe(diskUsageOf(machine));
    });
  }

  /** Deletes unused images until `goal` bytes are freed or none is left. Returns the freed bytes. */
  deleteImages(goal: number): number {
    let freed = 0;
    for (const image of this.listDeletable()) {
      if (freed >= goal) break;
      freed += image.sizeBytes;
      this.kubelet.log(
        'I',
        'image_gc_manager.go:514',
        `"Removing image to free bytes" imageID="${image.digest}" size=${Math.round(image.sizeBytes)} runtimeHandler=""`,
      );
      this.kubelet.runtime.removeImage(image);
    }
    return Math.round(freed);
  }

  /** Returns the images that may be deleted, least recently used first. */
  private listDeletable(): Image[] {
    const { runtime, machine, config } = this.kubelet;
    if (!runtime.isUp) return [];
    const needed = new Set([runtime.findImage(runtime.sandboxImage)]);
    for (const { image } of runtime.containers.values()) needed.add(image);
    const ageOf = (image: Image): number => machine.site.now - (this.seenAt.get(image) ?? Infinity);
    return runtime.localImages
      .filter((image) => !needed.has(image) && ageOf(image) >= config.imageMinimumGcAgeMs)
      .sort((a, b) => (this.usedAt.get(a) ?? 0) - (this.usedAt.get(b) ?? 0));
  }

  private checkDisk(usedBytes: number): FullDisk | undefined {
    const { imageGcHighPercent: high, imageGcLowPercent: low } = this.kubelet.config;
    const capacity = diskCapacityOf(this.kubelet.machine);
    const percent = Math.ceil((usedBytes * 100) / capacity);
    if (percent < high || high >= 100) return undefined;
    return { capacity, percent, excess: Math.floor(usedBytes - (capacity * low) / 100) };
  }

  private collect(disk: FullDisk): void {
    const { kubelet } = this;
    const { imageGcHighPercent: high, imageGcLowPercent: low, version } = kubelet.config;
    kubelet.log(
      'I',
      'image_gc_manager.go:391',
      '"Disk usage on image filesystem is over the high threshold, trying to free bytes down to the low threshold" ' +
        `usage=${disk.percent} highThreshold=${high} amountToFree=${disk.excess} lowThreshold=${low}`,
    );
    const freed = this.deleteImages(disk.excess);
    this.shortfalls = freed < disk.excess ? this.shortfalls + 1 : 0;
    for (const reason of shortfallReasons.slice(0, this.shortfalls))
      kubelet.recordNodeEvent(events.warning(reason, describeShortfall(disk, freed, version)));
  }
}

const describeShortfall = (disk: FullDisk, freed: number, release: string): string =>
  releaseHas(release, 'imageGcNamesUsage')
    ? "Insufficient free disk space on the node's image filesystem " +
      `(${disk.percent}% of ${(disk.capacity / 2 ** 30).toFixed(1)} GiB used). ` +
      `Failed to free sufficient space by deleting unused images (freed ${freed} bytes). ` +
      'Investigate disk usage, as it could be used by active images, logs, volumes, or other data.'
    : 'Failed to garbage collect required amount of images. ' +
      `Attempted to free ${disk.excess} bytes, but only found ${freed} bytes eligible to free.`;
