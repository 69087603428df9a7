/** calico-kube-controllers: releases the address blocks of deleted nodes. Upstream: kube-controllers/pkg/controllers/node. */
import type { Node } from '../../api/types.gen.ts';
import type { Program } from '../../host/index.ts';
import { objectPath, resources } from '../../k8s/client/index.ts';
import { ControlLoop } from '../control-loop.ts';
import { nodeOf } from './ipam.ts';
import { log } from './log.ts';
import { type IPAMBlock, blockAffinities, ipamBlocks } from './resources.ts';

const statusFile = '/status/status.json';

export const kubeControllers: Program = {
  name: 'kube-controllers',
  onSigterm: 'go',
  *main(process) {
    const loop = ControlLoop.connect(process, (message) => log(process, 'ERROR', message));
    if (loop === undefined) return 1;
    const nodes = loop.watch<Node>(resources.Node);
    const blocks = loop.watch<IPAMBlock>(ipamBlocks);
    log(process, 'INFO', 'Starting Node controller');
    loop.informers.whenSynced(() => process.files.write(statusFile, '{"Ready":true}\n'));
    return yield* loop.run(function* () {
      const names = new Set(nodes().map(({ metadata }) => metadata.name));
      for (const block of blocks()) {
        const node = nodeOf(block);
        if (names.has(node)) continue;
        const { name } = block.metadata;
        for (const path of [
          objectPath(blockAffinities, `${node}-${name}`),
          objectPath(ipamBlocks, name),
        ])
          yield* loop.call({ method: 'DELETE', path, because: ['{} is gone', node] }, [404]);
      }
    });
  },
};

/** The probe, which succeeds once the controller has reached the API server. */
export const checkStatus: Program = {
  name: 'check-status',
  *main(process) {
    const isReady = process.files.stat(statusFile) !== undefined;
    process.print(isReady ? 'Ready\n' : `Failed to read status file ${statusFile}\n`);
    return isReady ? 0 : 1;
  },
};
