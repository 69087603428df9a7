/** A world with a client and two web servers, for the pictures of requests and packets. */
import { expect } from 'vitest';
import { messages as en } from '../../src/app/locales/en/picture-words.ts';
import { messages as zh } from '../../src/app/locales/zh/picture-words.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import { DiagramHarness } from '../../src/views/diagrams/testing.ts';
import type { PictureRequest } from '../../src/views/pictures/picture-view.ts';
import { queryPicture } from '../../src/views/pictures/query.ts';
import { printPicture } from '../../src/views/pictures/testing.ts';

export class NetworkHarness extends DiagramHarness {
  constructor() {
    super();
    const on = (node: string): string => `--overrides='{"spec":{"nodeName":"${node}"}}'`;
    this.run(
      'kubectl create namespace shop',
      'kubectl config set-context --current --namespace=shop',
      `kubectl run client --image=busybox ${on('worker-1')} -- sleep infinity`,
      `kubectl run near --image=nginx -l app=web ${on('worker-1')}`,
      `kubectl run far --image=nginx -l app=web ${on('worker-2')}`,
      'kubectl create service nodeport web --tcp=8080:80 --node-port=30080',
      'kubectl wait --for=condition=Ready pods --all --timeout=2m',
      'sleep 2',
    );
  }

  inClient(command: string): void {
    this.run(`kubectl exec client -- ${command}`);
  }

  /** Returns a close-up as text, and checks its layout in every room and language. */
  async print(target: string, request: PictureRequest): Promise<string> {
    const view = await queryPicture(this.engine, { of: this.keyOf(target), ...request });
    if (!view || view.form !== request.form) throw new Error(`${target} has no such picture`);
    const { picture } = view;
    const flaws = Object.entries(pictureRooms).flatMap(([name, room]) =>
      [en, zh]
        .flatMap((words) => flawsOf(picture, layOutPicture(picture, room, words)))
        .map((flaw) => `${name}: ${flaw}`),
    );
    expect.soft(flaws).toEqual([]);
    return printPicture(picture, en);
  }
}
