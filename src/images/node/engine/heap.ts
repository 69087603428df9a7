/**
 * A program's memory. Chromium has room for only about 100 WebAssembly memories in a tab, so a thread
 * keeps a few instances, and the memory of the other programs waits in ordinary arrays.
 */
import { EngineInstance, pageBytes, staticBytes } from './instance.ts';

/** A program's whole state between two events. The stack is empty then. */
export interface HeapImage {
  readonly statics: Uint8Array;
  readonly heap: Uint8Array;
}

/** A place for one program in the engine. */
interface Slot {
  instance: EngineInstance | undefined;
  owner: Heap | undefined;
  lastUse: number;
}

const maxSlots = 16;
/** WebAssembly memory never shrinks, so a larger instance is not used again. */
const maxReusedBytes = 32 * 2 ** 20;

/** Only a slot's owner keeps it alive, so a discarded world frees its memory. */
let slots: WeakRef<Slot>[] = [];
let uses = 0;

export const imageOf = ({ bytes, heapStart, heapEnd }: EngineInstance): HeapImage => ({
  statics: bytes.slice(0, staticBytes),
  heap: bytes.slice(heapStart, heapEnd),
});

export class Heap {
  private state: HeapImage | Slot | undefined;

  constructor(image: HeapImage) {
    this.state = image;
  }

  /** Returns the instance that has this memory, until another heap is loaded. */
  load(): EngineInstance {
    const { state } = this;
    if (state === undefined) throw new Error('a released heap must not be loaded');
    const slot = 'heap' in state ? Heap.takeSlot() : state;
    const instance = (slot.instance ??= new EngineInstance());
    slot.lastUse = uses += 1;
    if ('heap' in state) {
      instance.resize((instance.heapStart + state.heap.length) / pageBytes);
      instance.bytes.set(state.statics);
      instance.bytes.set(state.heap, instance.heapStart);
      slot.owner = this;
      this.state = slot;
    }
    return instance;
  }

  release(): void {
    const { state } = this;
    this.state = undefined;
    if (state === undefined || 'heap' in state) return;
    state.owner = undefined;
    if ((state.instance?.bytes.length ?? 0) > maxReusedBytes) state.instance = undefined;
  }

  private static takeSlot(): Slot {
    slots = slots.filter((reference) => reference.deref() !== undefined);
    const present = slots.flatMap((reference) => reference.deref() ?? []);
    const free = present.find(({ owner }) => owner === undefined);
    if (free !== undefined) return free;
    if (present.length < maxSlots) {
      const slot: Slot = { instance: undefined, owner: undefined, lastUse: 0 };
      slots.push(new WeakRef(slot));
      return slot;
    }
    // A large memory takes long to copy, so it must have been idle for longer.
    const idleness = ({ lastUse, instance }: Slot): number =>
      (uses - lastUse) / (instance?.heapEnd ?? 1);
    const idlest = present.reduce((a, b) => (idleness(b) > idleness(a) ? b : a));
    const { owner, instance } = idlest;
    owner?.release();
    if (owner && instance) owner.state = imageOf(instance);
    return idlest;
  }
}
