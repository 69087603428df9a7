import type { messages as english } from '../en/diagrams.ts';

export const messages: typeof english = {
  diagram: (title) => `图解：${title}`,
  choose: '选择图解',
  more: '更多',
  asText: '显示为文字',
  now: '现在',
  ago: (seconds) =>
    seconds < 120 ? `${Math.round(seconds)} 秒前` : `${Math.round(seconds / 60)} 分钟前`,
  morePods: (count) => `另有 ${count} 个 Pod`,
};
