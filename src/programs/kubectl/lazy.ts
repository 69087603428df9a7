/**
 * The kubectl stub that every disk has. The real program is large, so it is loaded separately and
 * installed here before the first command. All worlds in a thread share it.
 */
import type { Program } from '../../host/index.ts';

let installed: Program | undefined;

export function installKubectl(program: Program): void {
  installed = program;
}

export const kubectl: Program = {
  name: 'kubectl',
  startMs: 60,
  *main(process) {
    if (installed?.main === undefined) throw new Error('kubectl is run before it was fetched');
    return yield* installed.main(process);
  },
};
