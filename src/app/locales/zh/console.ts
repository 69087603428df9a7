import type { messages as english } from '../en/console.ts';

export const messages: typeof english = {
  linesAbove: (count) => `上方还有 ${count} 行`,
  toStart: '跳到输出的开头',
  toPrompt: '回到提示符',
  leaves: '离开控制台',
  complete: 'Tab：补全',
  older: '上一条历史记录',
  newer: '下一条历史记录',
  interrupt: 'Ctrl+C：中断',
};
