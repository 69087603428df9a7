import type { messages as english } from '../en/diagrams.ts';

export const messages: typeof english = {
  diagram: (title) => `图解：${title}`,
  choose: '选择图解',
  more: '更多',
  asText: '显示为文字',
};
