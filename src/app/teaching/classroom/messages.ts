/** The messages of a live class. */
import { classLimits } from '../../../lib/classroom.ts';
import { i18n } from '../../words/index.svelte.ts';

const { learners, nameLength, sessionBytes, learnerBytes } = classLimits;
const [sessionMb, learnerMb] = [sessionBytes / 2 ** 20, learnerBytes / 2 ** 20];

const en = {
  joinTitle: 'Join the class',
  memberTitle: (name: string) => `You are in the class as ${name}`,
  sharedIntro: 'If you join, your teacher can see:',
  sharedNow: 'Your teacher can see:',
  shared: [
    'your name, your lesson and step, and how long you have worked on a goal',
    'your answers to predictions and questions',
    'a read-only copy of your cluster and console, with every command that you have typed there and every file that you have added',
  ],
  kept: 'This data is stored on your teacher’s computer, and is sent without encryption. Other learners cannot open it, but your teacher may show it to the class. If you leave, it is deleted there.',
  name: 'Your name',
  join: 'Join',
  decline: 'Continue without joining',
  leave: 'Leave the class',
  close: 'Close',
  removed: 'You are no longer in this class. You can join again.',
  leaving: 'You have left. Your data will be deleted when the teacher’s computer can be reached.',
  inClass: 'In class',
  notInClass: 'Join the class',
  notSending: 'Class offline',
  willResend: 'Keep working, and do not reload the page. Your progress will be sent later.',
  sessionTooLarge: `Your session is too large to share (${sessionMb} MB, or ${learnerMb} MB for all lessons). Your teacher still sees your progress.`,
  downloading: 'Lessons are being downloaded, so that they work without a connection.',
  downloaded:
    'All lessons are downloaded. They work without a connection until you reload the page.',
  problems: {
    offline: 'The teacher’s computer cannot be reached.',
    name: `Enter a name of 1 to ${nameLength} characters.`,
    full: `The class is full: the limit is ${learners} learners.`,
    'too-fast': 'There are too many requests. Try again in a few seconds.',
    storage: 'The teacher’s computer cannot store the data.',
  } as Readonly<Record<string, string>>,
  refused: 'The teacher’s computer refused the request.',

  board: 'Class board',
  joinAt: 'Join at',
  needsSecret: 'Open the board address that “kubarium classroom” printed. It contains the secret.',
  boardOffline: 'The server cannot be reached, so the board is out of date.',
  learners: 'Learners',
  summary: (all: number, stuck: number, offline: number) =>
    `${all} joined · ${stuck} stuck · ${offline} offline`,
  noLearners: 'Nobody has joined yet.',
  stuckAfter: 'Stuck after',
  duration: (ms: number) =>
    ms < 60_000
      ? `${Math.floor(ms / 1_000)} s`
      : ms < 7_200_000
        ? `${Math.floor(ms / 60_000)} min`
        : `${Math.floor(ms / 3_600_000)} h`,
  stuck: (time: string) => `Stuck for ${time}`,
  offline: (time: string) => `Offline for ${time}`,
  working: (time: string) => `Working for ${time}`,
  finished: 'Finished',
  noOpenGoal: 'No open goal',
  noLesson: 'Not in a lesson',
  step: (number: number, all: number) => `Step ${number} of ${all}`,
  goal: 'Goal: ',
  openCopy: 'Open a read-only copy',
  remove: (name: string) => `Remove ${name}`,
  confirmRemove: (name: string) => `Remove ${name} from the class, and delete their data here?`,
  download: 'Download sessions',
  failed: 'The server did not complete the request. Try again.',
  predictions: 'Predictions',
  lesson: 'Lesson',
  showOutcomes: 'Show what happened',
  happened: 'happened',
  noPredictions: 'There are no answers yet.',
  back: 'Board',
  readOnly: 'Read-only copy',
  refresh: 'Refresh',
  cannotChange: 'This is a read-only copy. Nothing that you do here reaches the learner.',
  noSession: 'This learner has not sent a session that can be opened.',
  unknownLesson: 'You do not have this lesson, so only its cluster and console are shown.',
};

const zh: typeof en = {
  joinTitle: '加入课堂',
  memberTitle: (name) => `你已加入课堂，姓名：${name}`,
  sharedIntro: '加入后，老师可以看到：',
  sharedNow: '老师可以看到：',
  shared: [
    '你的姓名、所在的课程和步骤，以及在一个目标上用了多长时间',
    '你对预测题和测验题的回答',
    '你的集群和控制台的只读副本，包括你在其中输入过的所有命令和添加过的所有文件',
  ],
  kept: '这些数据保存在老师的电脑上，传输时不加密。其他同学无法打开，但老师可能向全班展示。退出课堂后，老师电脑上的这些数据会被删除。',
  name: '你的姓名',
  join: '加入',
  decline: '不加入，直接使用',
  leave: '退出课堂',
  close: '关闭',
  removed: '你已不在这个课堂中，可以重新加入。',
  leaving: '你已退出。连上老师的电脑后，你的数据就会被删除。',
  inClass: '已加入课堂',
  notInClass: '加入课堂',
  notSending: '课堂已断开',
  willResend: '请继续学习，不要刷新页面。你的进度稍后会自动发送。',
  sessionTooLarge: `你的会话太大，无法共享（上限为 ${sessionMb} MB，所有课程合计 ${learnerMb} MB）。老师仍能看到你的进度。`,
  downloading: '正在下载课程，以便断网后继续使用。',
  downloaded: '所有课程已下载。只要不刷新页面，断网后也能继续使用。',
  problems: {
    offline: '无法连接老师的电脑。',
    name: `请输入 1 到 ${nameLength} 个字符的姓名。`,
    full: `课堂已满，最多 ${learners} 人。`,
    'too-fast': '请求过多，请过几秒再试。',
    storage: '老师的电脑无法保存数据。',
  },
  refused: '老师的电脑拒绝了请求。',

  board: '课堂看板',
  joinAt: '加入地址',
  needsSecret: '请打开“kubarium classroom”输出的看板地址，其中包含密钥。',
  boardOffline: '无法连接服务器，看板内容已过时。',
  learners: '学生',
  summary: (all, stuck, offline) => `${all} 人加入 · ${stuck} 人卡住 · ${offline} 人离线`,
  noLearners: '还没有人加入。',
  stuckAfter: '多久算卡住',
  duration: (ms) =>
    ms < 60_000
      ? `${Math.floor(ms / 1_000)} 秒`
      : ms < 7_200_000
        ? `${Math.floor(ms / 60_000)} 分钟`
        : `${Math.floor(ms / 3_600_000)} 小时`,
  stuck: (time) => `已卡住 ${time}`,
  offline: (time) => `已离线 ${time}`,
  working: (time) => `已进行 ${time}`,
  finished: '已完成',
  noOpenGoal: '没有待完成的目标',
  noLesson: '不在课程中',
  step: (number, all) => `第 ${number} 步，共 ${all} 步`,
  goal: '目标：',
  openCopy: '打开只读副本',
  remove: (name) => `移除 ${name}`,
  confirmRemove: (name) => `要将 ${name} 移出课堂，并删除其保存在这里的数据吗？`,
  download: '下载会话',
  failed: '服务器未能完成请求，请重试。',
  predictions: '预测题',
  lesson: '课程',
  showOutcomes: '显示实际结果',
  happened: '实际结果',
  noPredictions: '还没有人回答。',
  back: '看板',
  readOnly: '只读副本',
  refresh: '刷新',
  cannotChange: '这是只读副本，你在这里的操作不会影响学生。',
  noSession: '这名学生还没有发送可以打开的会话。',
  unknownLesson: '你没有这节课，因此只显示集群和控制台。',
};

export const messages = {
  get current(): typeof en {
    return i18n.language === 'zh' ? zh : en;
  },
};
