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

/** Simulated times in ms. */
interface ImageRecord {
  readonly detectedAt: number;
  usedAt: number;
}

export class ImageGcManager {
  private readonly kubelet: ImageGcContext;
  private readonly records = new WeakMap<Image, ImageRecord>();
  /** Images that were there when the kubelet started count as old. */
  private isFirstDetection = true;
  private isScheduled = false;
  private hasFailed = false;

  constructor(kubelet: ImageGcContext) {
    this.kubelet = kubelet;
  }

  /** Records new and used images. Schedules a collection if the disk is too full. */
  observe(usedBytes: number): void {
    const { runtime, machine, process, timers } = this.kubelet;
    const { now } = machine.site;
    const detectedAt = this.isFirstDetection ? -Infinity : now;
    this.isFirstDetection = false;
    for (const image of runtime.localImages)
      if (!this.records.has(image)) this.records.set(image, { detectedAt, usedAt: 0 });
    for (const { image } of runtime.containers.values()) {
      const record = this.records.get(image);
      if (record !== undefined) record.usedAt = now;
    }
    if (this.isScheduled || !this.isAboveHighThreshold(usedBytes)) return;
    this.isScheduled = true;
    const period = timing.imageGcPeriod;
    timers.after(period - ((now - process.startedAt) % period), 'image GC', () => this.collect());
  }

  /** Deletes unused images until `bytes` are freed. Returns the freed bytes. */
  freeSpace(bytes = Infinity): number {
    const { runtime, machine, config } = this.kubelet;
    if (!runtime.isUp) return 0;
    const used = new Set([...runtime.containers.values()].map(({ image }) => image));
    const pinned = runtime.findImage(runtime.sandboxImage);
    const latest = machine.site.now - config.imageMinimumGcAgeMs;
    const unused = runtime.localImages
      .filter((image) => image !== pinned && !used.has(image))
      .map((image) => ({ image, record: this.records.get(image) }))
      .filter(({ record }) => record !== undefined && record.detectedAt <= latest)
      .toSorted((a, b) => (a.record?.usedAt ?? 0) - (b.record?.usedAt ?? 0));
    let freed = 0;
    for (const { image } of unused) {
      if (freed >= bytes) break;
      const fields = `imageID="${image.digest}" size=${Math.round(image.sizeBytes)} runtimeHandler=""`;
      this.kubelet.log('I', 'image_gc_manager.go:514', `"Removing image to free bytes" ${fields}`);
      runtime.removeImage(image);
      freed += image.sizeBytes;
    }
    return Math.round(freed);
  }

  /** A threshold of 100 disables the collection. */
  private isAboveHighThreshold(usedBytes: number): boolean {
    const high = this.kubelet.config.imageGcHighPercent;
    return high < 100 && this.percentOf(usedBytes) >= high;
  }

  private percentOf(usedBytes: number): number {
    return Math.ceil((usedBytes * 100) / diskCapacityOf(this.kubelet.machine));
  }

  private collect(): void {
    const { kubelet } = this;
    const { machine, config } = kubelet;
    const used = diskUsageOf(machine);
    let problem: string | undefined;
    if (this.isAboveHighThreshold(used)) {
      const bytes = Math.floor(used - (diskCapacityOf(machine) * config.imageGcLowPercent) / 100);
      kubelet.log(
        'I',
        'image_gc_manager.go:391',
        '"Disk usage on image filesystem is over the high threshold, trying to free bytes down to ' +
          `the low threshold" usage=${this.percentOf(used)} highThreshold=${config.imageGcHighPercent} ` +
          `amountToFree=${bytes} lowThreshold=${config.imageGcLowPercent}`,
      );
      const freed = this.freeSpace(bytes);
      if (freed < bytes) {
        const capacity = `${(diskCapacityOf(machine) / 2 ** 30).toFixed(1)} GiB`;
        problem = releaseHas(config.version, 'imageGcNamesUsage')
          ? `Insufficient free disk space on the node's image filesystem (${this.percentOf(used)}% of ${capacity} used). ` +
            `Failed to free sufficient space by deleting unused images (freed ${freed} bytes). ` +
            'Investigate disk usage, as it could be used by active images, logs, volumes, or other data.'
          : `Failed to garbage collect required amount of images. Attempted to free ${bytes} bytes, ` +
            `but only found ${freed} bytes eligible to free.`;
        kubelet.recordNodeEvent(events.warning('FreeDiskSpaceFailed', problem));
        if (this.hasFailed) kubelet.recordNodeEvent(events.warning('ImageGCFailed', problem));
      }
    }
    this.hasFailed = problem !== undefined;
    this.isScheduled = false;
    this.observe(diskUsageOf(machine));
  }
}
