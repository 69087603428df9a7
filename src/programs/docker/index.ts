/** Docker and Podman: two command lines over the engine in `engine/`. */
import type { Program } from '../../host/index.ts';
import { runClient } from './main.ts';

export { criDockerd, dockerd } from './engine/daemon.ts';
export { runTemporaryContainer } from './engine/temporary-container.ts';

export const docker: Program = {
  name: 'docker',
  startMs: 20,
  main: (process) => runClient(process, 'docker'),
};

export const podman: Program = {
  name: 'podman',
  startMs: 20,
  main: (process) => runClient(process, 'podman'),
};
