import type { messages as english } from '../en/console.ts';

export const messages: typeof english = {
  linesAbove: (count) => `上方还有 ${count} 行`,
  toStart: '跳到输出的开头',
  toPrompt: '回到提示符',
  terminals: '终端',
  nextTerminal: '下一个终端',
  closeTerminal: (number) => `关闭终端 ${number}`,
  sideBySide: '并排显示',
  hasNews: '，有新输出',
  runIn: (number) => `在终端 ${number} 中运行`,
  runInNew: '在新终端中运行',
  held: (count) => `${count} 条命令正在等待集群就绪。按 Ctrl+C 取消。`,
  dropped: '这些命令没有执行。按 ↑ 可以重新输入。',
  opensTerminal: '再开一个终端',
  leaves: '离开控制台',
  ctrlW: '在浏览器里，Ctrl+W 会关闭标签页。请改用 Ctrl+Alt+W；在 nano 里搜索可以用 Ctrl+F。',
  editorHasTerminal: '这个终端正在运行编辑器。关闭文件后会回到提示符。',
  complete: 'Tab：补全',
  older: '上一条历史记录',
  newer: '下一条历史记录',
  interrupt: 'Ctrl+C：中断',
};
