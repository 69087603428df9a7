/** The strings of the presenter's window and of the audience's window. */
import { i18n } from '../../words/index.svelte.ts';

const en = {
  demo: 'Demo for a class',
  handout: 'Handout',
  preparing: 'Getting the cluster ready…',
  onScreen: 'On the class’s screen',
  say: 'Speaker notes',
  press: 'Next action',
  thenWait: 'Wait while the cluster reacts. Press again to speed up.',
  thenEnd: 'The closing caption',
  play: 'Run',
  faster: 'Faster',
  next: 'Next',
  toNow: 'Back to now',
  fromStart: 'From the start',
  back: 'Restart this step, or go to the previous one',
  black: 'Black screen',
  notBlack: 'End the black screen',
  isBlack: 'The class sees a black screen.',
  open: 'Open a window for the class',
  openAbout: 'Drag it to the projector, and press F there for the full screen.',
  isOpen: 'The window for the class is open.',
  another: 'Open another one',
  blocked: 'Your browser has blocked the window. This link opens it:',
  here: 'Only one screen? Present here',
  since: 'since the start',
  keys: 'Page Down and Page Up, → and ←, or a presentation remote',
  waiting: 'Waiting for the presenter’s window…',
  fullScreen: 'Full screen',
};

const zh: typeof en = {
  demo: '课堂演示',
  handout: '讲义',
  preparing: '正在准备集群……',
  onScreen: '大屏幕上的文字',
  say: '讲稿',
  press: '下一个操作',
  thenWait: '等待集群做出反应。再按一次可以快进。',
  thenEnd: '结束语',
  play: '执行',
  faster: '快进',
  next: '下一步',
  toNow: '回到现在',
  fromStart: '从头再来',
  back: '后退：重演这一步，或回到上一步',
  black: '黑屏',
  notBlack: '恢复画面',
  isBlack: '大屏幕现在是黑的。',
  open: '打开给全班看的窗口',
  openAbout: '把它拖到投影上，在那里按 F 键全屏。',
  isOpen: '给全班看的窗口已打开。',
  another: '再开一个',
  blocked: '浏览器拦下了新窗口。点这个链接打开：',
  here: '只有一块屏幕？就在这里演示',
  since: '已用时间',
  keys: 'Page Down 和 Page Up、→ 和 ←，翻页笔也行',
  waiting: '正在等待演示者窗口……',
  fullScreen: '全屏',
};

export const messages = {
  get current(): typeof en {
    return i18n.language === 'zh' ? zh : en;
  },
};
