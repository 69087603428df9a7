/** A simulated cluster served over HTTP, for the official client. */
import { Writable } from 'node:stream';
import { KubeConfig } from '@kubernetes/client-node';
import { createCluster } from '../../src/library/index.ts';

export async function serveCluster(setup = '') {
  const cluster = await createCluster();
  await cluster.run(setup);
  const server = await cluster.serve({ http: true });
  const config = new KubeConfig();
  config.loadFromFile(server.kubeconfig);
  return { cluster, server, config };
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
