import type { Block } from '../../../../worker/protocol.ts';

export const isButton = (block: Block): boolean =>
  'command' in block || 'fault' in block || 'visit' in block;
