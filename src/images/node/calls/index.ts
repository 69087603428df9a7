/** Everything that a program can ask of its machine. */
import type { HostCalls, NodeHost } from './host.ts';
import { networkCalls } from './network.ts';
import { processCalls } from './process.ts';
import { fileCalls } from './files.ts';

export const machineCalls = (host: NodeHost): HostCalls => ({
  ...processCalls(host),
  ...fileCalls(host),
  ...networkCalls(host),
});
