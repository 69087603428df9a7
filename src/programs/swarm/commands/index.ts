/** The Swarm commands of `docker`. They follow docker/cli 28. */
import type { DockerCommand } from '../../docker/command.ts';
import { nodeCommands } from './node.ts';
import { serviceCommands } from './service.ts';
import { serviceInspect } from './service-inspect.ts';
import { serviceLogs } from './service-logs.ts';
import { membershipCommands } from './swarm.ts';

export const swarmCommands = (): readonly DockerCommand[] =>
  [...membershipCommands, ...nodeCommands, ...serviceCommands(), serviceInspect, serviceLogs].map(
    (command) => ({ ...command, only: 'docker' }),
  );
