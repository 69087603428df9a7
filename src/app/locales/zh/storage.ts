import type { messages as english } from '../en/storage.ts';

export const messages: typeof english = {
  problems: {
    full: '浏览器的存储空间已满，新的操作无法保存。请先导出进度，再清理磁盘，或在“会话 → 已保存的内容”中删除一些会话。',
    blocked: '这个浏览器不允许页面保存数据。关闭页面前，请先导出进度。',
    damaged: '部分已保存的数据已损坏，无法读取。它的副本已保留，导出进度时会一并导出。',
    newer:
      '更新版本的 Kubarium 已在这里保存过数据，本页面无法保存全部内容。请先导出进度，再刷新页面。',
  },
  notPersistent:
    '磁盘空间不足或关闭无痕窗口时，浏览器可能删除你的学习记录。连续 7 天不访问，Safari 也会删除它，但通过“添加到主屏幕”创建的应用不受此限。请导出进度，留作备份或导入该应用。',
  persist: '请求浏览器保留学习记录',
  persistence: {
    unasked: '浏览器可能会请你授权。',
    granted: '浏览器已同意保留你的学习记录，磁盘空间不足时也不会删除。',
    refused: '浏览器没有同意，请导出进度作为备份。',
  },
  exportProgress: '导出进度',
  importProgress: '导入进度……',
  exportIncomplete: '无法读取浏览器的存储，文件中可能缺少以前保存的内容。',
  importing: '正在导入文件……',
  imported: '文件中的进度已与现有进度合并。',
  importedPartly: (parts) =>
    `文件中的进度已与现有进度合并，但部分${parts.join('、')}没有导入：它们已损坏、无法保存在这里，或会覆盖你尚未完成的内容。请保留这个文件。`,
  parts: {
    sessions: '会话',
    drafts: '编辑器草稿',
    exams: '考试成绩',
    runningExams: '进行中的考试',
    incidents: '值班记录',
    packs: '课程包',
    assignment: '作业草稿',
    history: '命令历史',
    settings: '设置',
  },
  notProgress: '这不是进度文件。请选择通过“导出进度”生成的文件。',
  damagedFile: (line, column) => `进度文件在第 ${line} 行第 ${column} 列损坏，没有导入任何内容。`,
  newerFile: '这个进度文件来自更新版本的 Kubarium。请刷新页面后重试。',
  title: '已保存的内容',
  about: '浏览器中保存着以下会话。它们可以连同进度、考试和课程包导出为一个文件。',
  none: '还没有保存任何会话。',
  ownCluster: '你自己的集群',
  bestResult: '最好成绩',
  original: '更新前的原始会话',
  fromLink: '来自链接或文件',
  solved: (count) => `已完成 ${count} 步`,
  isOpen: '当前会话',
  open: '打开',
  delete: '删除',
  foreign: '这个会话来自链接或文件，其中的步骤不计入你的成绩。',
  backToOwn: '回到我自己的会话',
  isMine: '这是我做的……',
  confirmMine:
    '这是你本人完成的吗（例如在另一个浏览器中）？如果两个人提交同一个会话，老师能看出来。',
  adopt: '是，作为我的会话继续',
  cancel: '取消',
  best: (solved, steps) => `你的最好成绩：${solved}/${steps}`,
  bestUnverified: (release, steps) =>
    `成绩已保留，但未验证：它来自 ${release} 版本，重放时未完成 ${steps}。`,
  openBest: '打开',
  handsInBest: '这是你的最好成绩。当前会话的成绩较低。',
  handsInOwn: '当前会话来自链接或文件，因此只提交你自己完成的内容。',
};
