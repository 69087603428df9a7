import type { CloseUpMessages } from '../en/close-up.ts';

export const messages: CloseUpMessages = {
  label: (title) => `特写：${title}`,
  keys: '用方向键移动，按 Enter 打开详情面板。',
  form: '特写的种类',
  wholeCluster: '整个集群',
  back: '返回特写',
  marked: '特写中的对象已圈出。',
  scrubbing: '松开时间轴后恢复特写。',
  close: '关闭此特写',
  browser: '在特写旁显示浏览器',
  playAgain: '重放',
  stop: '停止重放',
  before: '操作之前',
  moment: (number) => `显示第 ${number} 项`,
  explanation: '发生了什么',
  pick: '在图中选择',
  pickOr: '在图中选择，或：',
  guess: (option) => `猜：${option}`,
  missing: (name) => `${name} 此刻没有可显示的内容。`,
  empty: '创建 Pod、Deployment 或 Service 后，这里会显示它的特写。',
};
