/** Names a user's program in the narration and the inspector. */
import type { ActingProgram } from '../../../worker/protocol.ts';

export const messages = {
  programName: ({ name, machine, workload }: ActingProgram): string =>
    workload ? `${name} in the ${workload.kind} ${workload.name}` : `${name} on ${machine}`,
};
