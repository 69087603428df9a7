import type { Block } from '../../worker/protocol.ts';

export const isButton = (block: Block): boolean =>
  'command' in block || 'fault' in block || 'visit' in block;

/** Returns the index of a task's first button, which is where its prediction is asked. */
export function actionAt(task: readonly Block[]): number {
  const at = task.findIndex(isButton);
  return at < 0 ? task.length : at;
}
