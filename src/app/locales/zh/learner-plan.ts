import type { messages as english } from '../en/learner-plan.ts';

export const messages: typeof english = {
  loading: '正在查找你的学习记录…',
  noPlan: '这个浏览器里没有该教学计划',
  noPlanAbout:
    '请打开老师给你的链接，或把计划文件拖到本页面上。这个短网址只能在已有该计划的浏览器里使用。',
  noWeeks: '这个计划还没有安排内容。',
  yourPlan: '你的教学计划',
  openPlan: '打开计划',
  backToPlan: '返回教学计划',
  otherPlans: '你的其他计划：',
  next: '下一项',
  nextIs: (title) => `下一项：${title}`,
  nextInPlan: '计划中的下一项',
  start: '开始',
  resume: '继续',
  allDone: '你已完成所有计分的任务。',
  useMenu: '请从学习平台的目录打开每项任务，这样平台才会记录你的成绩。',
  demoAbout: '下面是老师的讲稿。如果只想看演示，请点击“观看演示”，然后按 → 键逐步播放。',
  watchDemo: '观看演示',
  overdue: '已逾期',
  overdueCount: (tasks) => `${tasks} 项任务已逾期`,
  more: (tasks) => `另有 ${tasks} 项`,
  due: (day, daysLeft) => {
    if (daysLeft < 0) return `已于 ${day} 截止`;
    if (daysLeft < 2) return daysLeft === 0 ? '今天截止' : '明天截止';
    return daysLeft <= 7 ? `${day} 截止（还有 ${daysLeft} 天）` : `${day} 截止`;
  },
  outcomes: '学完后你能够：',
  kinds: {
    demo: '演示',
    lesson: '课程',
    challenge: '挑战',
    assignment: '作业',
    incident: '故障',
    set: '练习题组',
    exam: '模拟考试',
  },
  states: { new: '未开始', started: '进行中', done: '已完成' },
  incidentTitle: (level) => `值班：难度 ${level}`,
  incidentAbout: '商店出了故障。找出原因并修复。',
  firstAttemptCounts: '以第一次作答为准。',
  missingTask: '本站没有这项任务，请联系老师。',
  minutes: (minutes) =>
    minutes < 120 ? `${minutes} 分钟` : `${Math.round(minutes / 30) / 2} 小时`,
  optional: '选做',
  points: (points) => `${points} 分`,
  pointsOf: (earned, points) => `${earned} / ${points} 分`,
  tasksDone: (done, tasks) => `已完成 ${done} / ${tasks} 项任务`,
  estimate: '这些分数由你的浏览器统计，最终成绩由老师评定。',
  revision: (revision) => `当前是计划的第 ${revision} 版。`,
  retired: '已从计划中移除',
  retiredAbout: '这些任务的作答仍会提交，但不计分。',

  changed: '老师修改了这个计划。',
  workIsKept: '你的作答都已保留。',
  changes: {
    added: (task, week) => `“${week}”新增：${task}`,
    moved: (task, week) => `移到了“${week}”：${task}`,
    removed: (task) => `已移除：${task}`,
    reworded: (task) => `有新版本，目标不变：${task}。你可以接着做。`,
    replaced: (task) =>
      `有新版本：${task}。需要重新开始。之前的得分保留，以各版本中最好的成绩为准。`,
    points: (task, before, now) => `“${task}”从 ${before} 分改为 ${now} 分。`,
    due: (week, day) =>
      day === undefined ? `“${week}”不再有截止日期。` : `“${week}”改为 ${day} 截止。`,
    texts: '只修改了文字或顺序。',
  },
  dismiss: '知道了',
  remove: '移除这个计划',
  removeAbout: '计划将从这个浏览器中移除。你的作答会保留，再次打开老师的链接后就能看到。',

  handIn: '交作业',
  oneFile: '所有任务只需交一个文件。',
  neverHandedIn: '还没有从这个浏览器交过作业。',
  lastHandIn: (time, tasks) =>
    tasks === 0
      ? `${time} 保存的文件已包含你的全部作答。`
      : `${time} 保存文件之后，有 ${tasks} 项任务有新的作答。`,
  handInAbout: (plan) => `一个文件包含你在“${plan}”每项任务中最好的作答。以后还可以再次提交。`,
  name: '你的姓名',
  learnerId: '学号或邮箱（选填）',
  noName: '请填写姓名，并与班级名单保持一致。',
  noWork: '还没有可以提交的内容。请先开始一项任务。',
  inFile: (tasks) => `文件中有 ${tasks} 项任务`,
  notInFile: (tasks) => `还缺 ${tasks} 项任务`,
  firstOf: (attempts) => `${attempts} 次作答中的第一次`,
  stillRunning: '请先交卷',
  thisBrowser: '文件包含这个浏览器中的作答：你的命令、文件、答案，以及用过的帮助。',
  notForeign: '当前会话来自链接或文件。只会提交你自己的作答。',
  saveFile: '保存文件',
  onlyThisTask: '只交这项任务…',
  saved: (file) => `已保存为 ${file}。文件不会自动发送：请上传到课程平台，或交给老师。`,
  saveFailed: '无法生成文件。请检查网络连接后重试。',
  tooLarge: (megabytes, tasks) =>
    `文件不能超过 ${megabytes} MB，所以缺少这些任务的作答：${tasks.join('、')}。请分别打开它们，单独提交各自的文件。`,
  unloaded: (tasks) =>
    `这些任务无法加载，所以不在文件中：${tasks.join('、')}。请检查网络连接后重新保存。`,

  restoreTitle: '已提交的作业',
  restoreAbout: (name, plan, time) => `这个文件是 ${name} 在“${plan}”中的作答，保存于 ${time}。`,
  restoreHelp: '如果这是你的作答，可以添加到这个浏览器中继续学习。这里已有的作答会保留。',
  restore: '这是我的作答：添加',
  mark: '我是老师：批改',
  restored: (added, all) =>
    added === all
      ? '你的作答已添加到这个浏览器。'
      : `已添加 ${all} 份作答中的 ${added} 份。其余的已损坏或无法保存。`,
  restoredNoPlan: '打开老师的链接就能看到教学计划。',
};
