/** A simulated cluster served over HTTP, for the official client. */
import type { AddressInfo } from 'node:net';
import { Writable } from 'node:stream';
import { KubeConfig } from '@kubernetes/client-node';
import { createBridge } from '../../src/cli/bridge/bridge.ts';
import { PacedWorld } from '../../src/cli/paced-world.ts';
import { ConsoleWorld } from '../parity/worlds.ts';

export class ServedWorld extends ConsoleWorld {
  readonly paced: PacedWorld = new PacedWorld(this.world, 1);
  readonly bridge = createBridge(this.paced);
  url = '';

  constructor() {
    super('three-nodes', (client, message) => this.paced.answer(client, message));
  }

  async serve(): Promise<void> {
    await new Promise<void>((resolve) => this.bridge.listen(0, '127.0.0.1', resolve));
    this.url = `http://127.0.0.1:${(this.bridge.address() as AddressInfo).port}`;
    this.paced.start();
  }

  stop(): void {
    this.paced.stop();
    this.bridge.closeAllConnections();
    this.bridge.close();
  }

  get config(): KubeConfig {
    const config = new KubeConfig();
    config.loadFromOptions({
      clusters: [{ name: 'kubarium', server: this.url, skipTLSVerify: true }],
      users: [{ name: 'admin' }],
      contexts: [{ name: 'kubarium', cluster: 'kubarium', user: 'admin' }],
      currentContext: 'kubarium',
    });
    return config;
  }
}

/** Waits until the condition is true. */
export async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 5));
}

/** A stream that collects everything written to it. */
export class OutputCollector extends Writable {
  readonly pieces: Buffer[] = [];

  override _write(piece: Buffer, _encoding: string, done: () => void): void {
    this.pieces.push(piece);
    done();
  }

  get bytes(): Buffer {
    return Buffer.concat(this.pieces);
  }

  get text(): string {
    return this.bytes.toString();
  }
}
