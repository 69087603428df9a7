/** Docker and Podman: two command lines over the engine in `engine/`. */
import type { Program } from '../../host/index.ts';
import { runClient } from './main.ts';

export { criDockerd, dockerd } from './engine/daemon.ts';

export const docker: Program = {
  name: 'docker',
  main: (process) => runClient(process, 'docker'),
};

export const podman: Program = {
  name: 'podman',
  main: (process) => runClient(process, 'podman'),
};
