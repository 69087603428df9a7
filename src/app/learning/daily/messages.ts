/** The texts of the daily review. */
import { i18n } from '../../words/index.svelte.ts';

const drills = (count: number): string => `${count} ${count === 1 ? 'drill' : 'drills'}`;

const en = {
  title: 'Daily review',
  about:
    'Five minutes of short tasks from the lessons you have finished, with new names and numbers each time. Those that you find hard come back sooner.',
  amount: (count: number, minutes: number) =>
    `${drills(count)}, about ${minutes} ${minutes === 1 ? 'minute' : 'minutes'}`,
  minutes: (count: number) => `${count} min`,
  today: 'Today',
  left: 'Left to do',
  start: 'Start',
  resume: 'Continue',
  isNew: 'New',
  isRepeat: 'Review',
  done: 'Today’s review is done',
  nothingDue: 'Nothing is due today',
  when: (days: number) => (days === 1 ? 'tomorrow' : `in ${days} days`),
  nextReview: (when: string, date: string, amount: string) =>
    `The next review is ${when} (${date}): ${amount}.`,
  more: 'Practise five more minutes',
  toLessons: 'Go to the lessons',
  doneToday: 'Done today',
  comingNext: 'Coming next',
  outcomes: {
    right: 'Right at the first check',
    corrected: 'Right at a later check',
    shown: 'Solution shown',
    skipped: 'Skipped',
  },
  dueAgain: (when: string) => `Due again ${when}`,
  noLessons: 'Finish a lesson first',
  noDrills: 'Your finished lessons have no drills',
  emptyHelp:
    'A drill is a task of one or two minutes in a cluster of its own. Most lessons have some, and they appear here once you finish the lesson.',
  nextLesson: (title: string) => `Open “${title}”`,
  drillOf: (number: number, count: number) => `Drill ${number} of ${count}`,
  notCounted: 'This drill is not part of your current review, so it does not change your schedule.',
  unsaved:
    'The browser cannot save your reviews. To keep them, export your progress in the catalogue before you close this tab.',
  loadFailed: 'This drill could not be loaded. Check your connection.',
  loadAgain: 'Try again',
  preparing: 'Preparing the cluster…',
  host: 'Work on this machine:',
  check: 'Check',
  checkAgain: 'Check again',
  checking: 'Checking…',
  checkFailed: 'The check could not run. This does not count as a try. Check again, or start over.',
  right: 'Right',
  notYet: 'Not yet',
  notYetHelp: 'Fix what is missing, then check again.',
  showMe: 'Show me',
  startOver: 'Start over',
  skip: 'Skip',
  explanation: 'Explanation',
  lesson: 'Lesson:',
  next: 'Next drill',
  finish: 'Finish',
};

const zh: typeof en = {
  title: '每日复习',
  about:
    '每天五分钟，用小练习复习已完成的课程。名称和数字每次都会变化，不熟练的练习会更早再次出现。',
  amount: (count, minutes) => `${count} 道练习，约 ${minutes} 分钟`,
  minutes: (count) => `${count} 分钟`,
  today: '今天',
  left: '尚未完成',
  start: '开始',
  resume: '继续',
  isNew: '新练习',
  isRepeat: '复习',
  done: '今天的复习已完成',
  nothingDue: '今天没有需要复习的内容',
  when: (days) => (days === 1 ? '明天' : `${days} 天后`),
  nextReview: (when, date, amount) => `下次复习：${when}（${date}），共 ${amount}。`,
  more: '再练五分钟',
  toLessons: '前往课程',
  doneToday: '今天做过的练习',
  comingNext: '下次的练习',
  outcomes: {
    right: '一次通过',
    corrected: '修改后通过',
    shown: '看了演示',
    skipped: '已跳过',
  },
  dueAgain: (when) => `${when}再复习`,
  noLessons: '请先完成一节课',
  noDrills: '你完成的课程没有配套练习',
  emptyHelp:
    '每道练习只需一两分钟，在独立的集群中进行。大多数课程都有配套练习，学完后就会出现在这里。',
  nextLesson: (title) => `打开“${title}”`,
  drillOf: (number, count) => `第 ${number} 道，共 ${count} 道`,
  notCounted: '这道练习不属于当前这轮复习，不会影响复习计划。',
  unsaved: '浏览器无法保存复习记录。如需保留，请在关闭此标签页前到课程目录中导出进度。',
  loadFailed: '无法加载这道练习，请检查网络连接。',
  loadAgain: '重试',
  preparing: '正在准备集群……',
  host: '请在这台机器上操作：',
  check: '检查',
  checkAgain: '再次检查',
  checking: '正在检查……',
  checkFailed: '检查未能运行，这一次不计入结果。请再次检查，或者重新开始。',
  right: '做对了',
  notYet: '还没完成',
  notYetHelp: '补上缺少的部分，然后再次检查。',
  showMe: '演示答案',
  startOver: '重新开始',
  skip: '跳过',
  explanation: '解析',
  lesson: '对应课程：',
  next: '下一道',
  finish: '完成',
};

export const dailyMessages = {
  get current(): typeof en {
    return i18n.language === 'zh' ? zh : en;
  },
};
