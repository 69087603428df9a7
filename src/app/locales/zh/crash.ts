import type { messages as english } from '../en/crash.ts';

export const messages: typeof english = {
  crashTitle: '模拟已停止',
  crashText:
    '这是 Kubarium 的错误，与你的集群无关。你的操作没有丢失。错误报告是一个会话文件，包含这个错误以及你的全部命令和文件。',
  crashGoOn: '从出错前继续',
  crashGoBack: '撤销最后一次操作并继续',
  nodeObstacles: {
    download:
      'Kubarium 无法下载运行 Node.js 所需的文件。你的操作没有丢失。请检查网络后重试；如果仍然失败，请刷新页面。',
    engine:
      'Node.js 需要 WebAssembly，但它未能启动。你的操作没有丢失。请关闭其他标签页，在浏览器的安全设置中允许 WebAssembly，然后刷新页面。如果是网站禁止了它，需要由网站管理员允许 wasm-unsafe-eval。',
  },
  tryAgain: '重试',
};
