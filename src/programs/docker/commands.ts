/** The subcommands of `docker` and `podman`. */
import type { DockerCommand } from './command.ts';
import type { Flavor } from './engine/errors.ts';
import { imageCommands } from './images/index.ts';
import { systemCommands } from './system.ts';

const groups = (): readonly (readonly DockerCommand[])[] => [
  // One list for each area.
  imageCommands,
  systemCommands,
];

/** Returns the commands of one of the programs. */
export const commandsOf = (flavor: Flavor): readonly DockerCommand[] =>
  groups()
    .flat()
    .filter(({ only = flavor }) => only === flavor);
