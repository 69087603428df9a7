/** The messages of the diagrams' frame, and those that several diagrams use. */
import { translated } from './definition.ts';

const en = {
  diagram: (title: string) => `Diagram: ${title}`,
  choose: 'Choose a diagram',
  close: 'Close the diagram',
  asText: 'Show as text',
  now: 'now',
  ago: (seconds: number) =>
    seconds < 120 ? `${Math.round(seconds)} s ago` : `${Math.round(seconds / 60)} min ago`,
  morePods: (count: number) => (count === 1 ? '1 more Pod' : `${count} more Pods`),
};

const zh: typeof en = {
  diagram: (title) => `图解：${title}`,
  choose: '选择图解',
  close: '关闭图解',
  asText: '显示为文字',
  now: '现在',
  ago: (seconds) =>
    seconds < 120 ? `${Math.round(seconds)} 秒前` : `${Math.round(seconds / 60)} 分钟前`,
  morePods: (count) => `另有 ${count} 个 Pod`,
};

export const messages = translated(en, zh);
