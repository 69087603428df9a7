/** The provider's program that runs the node pool. */
import type { MachineDescription, Program } from '../../../host/index.ts';
import { connectProvider } from '../provider.ts';
import { PoolController } from './controller.ts';

/** The file that lists the places for the pool's machines, as JSON. */
export const poolSlotsPath = '/etc/cloud/machines.json';

type Slot = Pick<MachineDescription, 'name' | 'isSpare'> & { readonly zone: string };

export const nodePoolController: Program = {
  name: 'node-pool-controller',
  *main(process) {
    const loop = yield* connectProvider(process);
    if (loop === undefined) return 1;
    const slots = JSON.parse(process.files.read(poolSlotsPath) ?? '[]') as readonly Slot[];
    return yield* new PoolController(
      loop,
      slots.filter(({ isSpare }) => !isSpare),
      slots.filter(({ isSpare }) => isSpare),
    ).run();
  },
};
