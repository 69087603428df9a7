import type { messages as english } from '../en/crash.ts';

export const messages: typeof english = {
  crashTitle: '模拟已停止',
  crashText:
    '这是 Kubarium 的错误，与你的集群无关。你的操作没有丢失。错误报告是一个会话文件，包含这个错误以及你的全部命令和文件。',
  crashGoOn: '从出错前继续',
  crashGoBack: '撤销最后一次操作并继续',
};
