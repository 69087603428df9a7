/** Names a user's program in the narration and the inspector. */
import type { messages as english } from '../en/acting-program.ts';

export const messages: typeof english = {
  programName: ({ name, machine, workload }) =>
    workload ? `${workload.kind} ${workload.name} 中的 ${name}` : `${machine} 上的 ${name}`,
};
