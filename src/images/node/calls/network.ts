import type { HostCalls, NodeHost } from './host.ts';

export const networkCalls = (_host: NodeHost): HostCalls => ({});
