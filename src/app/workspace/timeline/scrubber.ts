/** Turns a drag of the timeline into calls to the director, no faster than it answers them. */

export interface ScrubbedWorld {
  moveInTime(method: 'scrub' | 'seek', at: number): Promise<void>;
}

export class Scrubber {
  readonly #world: ScrubbedWorld;
  readonly #onTarget: (at: number | undefined) => void;
  #target = 0;
  #isDragging = false;
  #isSending = false;
  #seeks = 0;

  /** @param onTarget receives the wanted time, and undefined once the world is there. */
  constructor(world: ScrubbedWorld, onTarget: (at: number | undefined) => void) {
    this.#world = world;
    this.#onTarget = onTarget;
  }

  /** Starts or continues a drag. */
  moveTo(at: number): void {
    if (this.#isDragging && at === this.#target) return;
    this.#isDragging = true;
    this.#target = at;
    this.#onTarget(at);
    if (!this.#isSending) void this.#send();
  }

  /** Ends a drag, if there is one, at its last time. */
  release(): void {
    if (this.#isDragging) void this.seek(this.#target);
  }

  async seek(at: number): Promise<void> {
    const turn = (this.#seeks += 1);
    this.#isDragging = false;
    this.#onTarget(at);
    await this.#world.moveInTime('seek', at);
    if (turn === this.#seeks && !this.#isDragging) this.#onTarget(undefined);
  }

  async #send(): Promise<void> {
    this.#isSending = true;
    let sent: number | undefined;
    while (this.#isDragging && sent !== this.#target) {
      sent = this.#target;
      await this.#world.moveInTime('scrub', sent);
    }
    this.#isSending = false;
  }
}
