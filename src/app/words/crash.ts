/** The text of the crash dialog; loaded with it. */
import { i18n } from './index.svelte.ts';

const en = {
  crashTitle: 'The simulation stopped',
  crashText:
    'This is an error in Kubarium, not in your cluster. Your work is not lost. The bug report is a session file with this error and all your commands and files.',
  crashGoOn: 'Continue from before the error',
  crashGoBack: 'Undo the last action and continue',
};

const zh: typeof en = {
  crashTitle: '模拟已停止',
  crashText:
    '这是 Kubarium 的错误，与你的集群无关。你的操作没有丢失。错误报告是一个会话文件，包含这个错误以及你的全部命令和文件。',
  crashGoOn: '从出错前继续',
  crashGoBack: '撤销最后一次操作并继续',
};

export const crashMessages = {
  get current(): typeof en {
    return i18n.language === 'zh' ? zh : en;
  },
};
