import type { messages as english } from '../en/diagram-statechart.ts';

export const messages: typeof english = {
  title: '状态图',
  empty: '对象存在后，这里会显示它的状态图。',
};
