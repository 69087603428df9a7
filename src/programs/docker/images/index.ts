/** The commands for images and registries. */
import type { DockerCommand } from '../command.ts';
import { archiveCommands } from './archive.ts';
import { inspectCommands } from './inspect.ts';
import { listCommands } from './list.ts';
import { loginCommands } from './login.ts';
import { podmanPullCommand, pullCommand } from './pull.ts';
import { podmanPushCommand, pushCommand } from './push.ts';
import { removeCommands } from './remove.ts';

export const imageCommands: readonly DockerCommand[] = [
  pullCommand,
  podmanPullCommand,
  pushCommand,
  podmanPushCommand,
  ...loginCommands,
  ...archiveCommands,
  ...listCommands,
  ...inspectCommands,
  ...removeCommands,
];
