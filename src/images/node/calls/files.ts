import type { HostCalls, NodeHost } from './host.ts';

export const fileCalls = (_host: NodeHost): HostCalls => ({});
