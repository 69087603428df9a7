import type { Machine } from '../host/index.ts';
import type { MachineDetails, MachineQuery } from '../views/queries/machine-query.ts';

let loading: Promise<typeof import('../views/queries/machine-query.ts')> | undefined;

/** Answers a query about a machine of this thread. The page's worker has the code in its extras. */
export async function queryLocalMachine(
  machine: Machine,
  request: MachineQuery,
): Promise<MachineDetails | undefined> {
  const { runMachineQuery } = await (loading ??= import('../views/queries/machine-query.ts'));
  return runMachineQuery(machine, request);
}
