/** The messages of the assignment dialog. */
import { i18n } from '../../words/index.svelte.ts';

const en = {
  title: 'Make an assignment',
  nothingDone:
    'First build the cluster that learners should start with, and solve the task yourself. Then open this dialog again.',
  reading: 'Reading your session…',
  splitTitle: '1. Where does your solution begin?',
  splitAbout:
    'Choose its first action. The actions before it build the cluster that learners start with.',
  start: 'start',
  solution: 'solution',
  saved: 'Saved',
  reads: 'only reads: left out',
  failed: 'failed or stopped: left out',
  unsupported: 'cannot be repeated',
  goalsTitle: '2. Goals',
  goalsAbout:
    'Learners see these sentences, and may meet the goals in any way. Editing a sentence does not change what is tested.',
  proposing: 'Finding what your solution changed…',
  noChange:
    'This solution changes nothing that a goal can test. Choose an earlier action, or close this dialog and finish your solution.',
  useGoal: (n: number) => `Use goal ${n}`,
  sentence: (n: number) => `Sentence of goal ${n}`,
  met: 'Your solution meets it.',
  metAtStart: 'It is met without doing anything.',
  notMet: 'Your solution does not meet it on a new cluster.',
  textTitle: '3. Text',
  language: 'Language',
  titleField: 'Title',
  task: 'Task',
  taskAbout: 'Put `code` in backticks. Indented lines are shown as a listing.',
  hint: (n: number) => `Hint ${n}`,
  addHint: 'Add a hint',
  removeHint: (n: number) => `Remove hint ${n}`,
  check: 'Check',
  checking: 'Playing the assignment on a new cluster…',
  checkFirst: 'Check the assignment before you share it.',
  noGoal: 'Tick at least one goal.',
  noSentence: 'Each ticked goal needs a sentence.',
  noTitle: 'Write a title.',
  noTask: 'Write the task.',
  passed: 'It works: the start is built, doing nothing does not solve it, and your solution does.',
  'setup-unfinished':
    'The start is not built within 15 simulated minutes. One of its commands does not end, or it has too many waits.',
  'solved-by-waiting':
    'Learners would solve this by doing nothing. Tick a goal that needs your solution, or choose an earlier action.',
  'not-solved':
    'Your solution does not meet the goals marked above. Untick them, or change your solution.',
  invalid: (detail: string) => `This cannot be saved as a lesson: ${detail}`,
  'cannot-repeat': (action: string) =>
    `An assignment cannot repeat “${action}”. Undo it, and make the change with a command.`,
  'generated-name': (action: string) =>
    `“${action}” names a Pod that has another name in a learner’s cluster. Undo it, and use a command such as kubectl delete pod.`,
  'never-ends': (action: string) => `“${action}” does not end on a new cluster.`,
  'command-failed': (action: string, output: string) =>
    `“${action}” fails on a new cluster, where generated names and addresses differ. ${output}`,
  failure: (detail: string) => `Your session could not be played: ${detail}`,
  tryIt: 'Try it as a learner',
  download: 'Download',
  copyLink: 'Copy a link',
  downloaded:
    'Learners drop this file on the page. Keep it: you need it to mark their results elsewhere.',
  copied: (length: number) =>
    `The link is copied. It has ${length} characters, and contains the assignment.`,
  copyByHand: 'Copy this link:',
  tooLong: (max: number) =>
    `A link can have ${max} characters, and this assignment needs more. Download it instead.`,
};

const zh: typeof en = {
  title: '制作作业',
  nothingDone: '请先搭建学生开始时的集群，并自己完成一遍任务，然后再打开这个对话框。',
  reading: '正在读取你的会话……',
  splitTitle: '1. 你的解答从哪一步开始？',
  splitAbout: '请选择解答的第一个操作。在它之前的操作用来搭建学生开始时的集群。',
  start: '初始状态',
  solution: '解答',
  saved: '保存',
  reads: '只读，已略去',
  failed: '失败或被中断，已略去',
  unsupported: '无法重现',
  goalsTitle: '2. 目标',
  goalsAbout: '学生会看到这些句子，可以用任何方法达成目标。修改句子不会改变检查的内容。',
  proposing: '正在分析你的解答改变了什么……',
  noChange: '这份解答没有产生可以检查的变化。请选择更早的操作，或关闭对话框继续完成解答。',
  useGoal: (n) => `使用目标 ${n}`,
  sentence: (n) => `目标 ${n} 的描述`,
  met: '你的解答达成了这个目标。',
  metAtStart: '什么都不做也能达成。',
  notMet: '在新集群上，你的解答没有达成这个目标。',
  textTitle: '3. 文字',
  language: '语言',
  titleField: '标题',
  task: '任务',
  taskAbout: '请把 `代码` 放在反引号中。带缩进的行会显示为代码块。',
  hint: (n) => `提示 ${n}`,
  addHint: '添加提示',
  removeHint: (n) => `删除提示 ${n}`,
  check: '检查',
  checking: '正在新集群上试做这份作业……',
  checkFirst: '分享之前请先检查作业。',
  noGoal: '请至少勾选一个目标。',
  noSentence: '每个勾选的目标都需要一句描述。',
  noTitle: '请填写标题。',
  noTask: '请填写任务。',
  passed: '检查通过：初始状态可以搭建，什么都不做无法完成作业，而你的解答可以。',
  'setup-unfinished':
    '初始状态在 15 分钟模拟时间内没有搭建完成：某条命令不会结束，或等待次数太多。',
  'solved-by-waiting':
    '学生什么都不做就能完成作业。请勾选一个需要解答才能达成的目标，或选择更早的操作。',
  'not-solved': '你的解答没有达成上面标出的目标。请取消勾选，或修改解答。',
  invalid: (detail) => `无法保存为课程：${detail}`,
  'cannot-repeat': (action) => `作业无法重现“${action}”。请撤销它，改用命令完成。`,
  'generated-name': (action) =>
    `“${action}”中的 Pod 在学生的集群里名称不同。请撤销它，改用 kubectl delete pod 等命令。`,
  'never-ends': (action) => `“${action}”在新集群上不会结束。`,
  'command-failed': (action, output) =>
    `“${action}”在新集群上执行失败，那里生成的名称和地址与现在不同。${output}`,
  failure: (detail) => `无法重放你的会话：${detail}`,
  tryIt: '以学生身份试做',
  download: '下载',
  copyLink: '复制链接',
  downloaded: '学生把这个文件拖到页面上即可。请保留它：在别处批改时需要用到。',
  copied: (length) => `链接已复制。它有 ${length} 个字符，包含整份作业。`,
  copyByHand: '请复制这个链接：',
  tooLong: (max) => `链接最多 ${max} 个字符，放不下这份作业。请改为下载。`,
};

export const assignmentMessages = {
  get current(): typeof en {
    return i18n.language === 'zh' ? zh : en;
  },
};
