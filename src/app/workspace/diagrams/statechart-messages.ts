import type { StatechartData } from '../../../worker/protocol.ts';
import { type DiagramMessages, translated } from './definition.ts';

/** The drawing has its own text form: see `app/workspace/statecharts`. */
const shared = { isInteractive: true, describe: () => [] };

export const statechartMessages = translated<DiagramMessages<StatechartData>>(
  { ...shared, title: 'State diagram', empty: 'The chart appears when its object exists.' },
  { ...shared, title: '状态图', empty: '对象存在后，这里会显示它的状态图。' },
);
