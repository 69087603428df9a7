import type { messages as english } from '../en/packs.ts';

export const messages: typeof english = {
  title: '添加的课程',
  about: '这些课程来自你的老师或你打开的文件，不属于 Kubarium。',
  remove: (count) => (count === 1 ? '移除这节课' : `移除这 ${count} 节课`),
  added: (count) => `已将 ${count} 节课添加到课程目录。`,
  unreadable: (file, problem) => `无法打开 ${file} 中的课程：${problem}`,
  builtInId: (id) => `已有内置课程使用 id“${id}”，因此显示的是内置课程。请为你的课程换一个 id。`,
  olderPlan: '你已有这份教学计划的更新版本，现在显示的是更新的版本。',
  startsAgain: '这项任务的目标或初始集群有变化，因此需要重新开始。你在早期版本中的得分仍然保留。',
  link: '此链接',
  damagedLink: '这个课程链接不完整。请复制完整的链接，或索取课程文件。',
  otherServer: '文件必须与本页面位于同一台网页服务器',
  status: (code) => `网页服务器返回了状态码 ${code}`,
  offline: '无法连接网页服务器',
};
