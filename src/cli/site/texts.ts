/** The texts of the lesson pages, apart from the lessons' own. */
import type { Bilingual } from '../../lesson/course.ts';

const en = {
  /** Open Graph requires a territory. */
  locale: 'en_US',
  mainTitle: 'Kubarium: learn Kubernetes by using it',
  indexTitle: 'Kubernetes lessons and challenges',
  about:
    'Kubarium simulates a whole Kubernetes cluster in your browser. Type real commands, and watch what the cluster does.',
  needs: 'Runs in your browser, with no installation and no account.',
  previewAlt: 'A lesson in Kubarium: its task, a manifest, three running Pods and a console',
  pictureAlt: (title: string) => `The simulated cluster during “${title}”`,
  open: 'Open Kubarium',
  allLessons: 'All lessons',
  contents: 'Contents',
  start: {
    lesson: 'Start the lesson',
    challenge: 'Start the challenge',
    demo: 'Start the demo',
    sandbox: 'Open the sandbox',
  },
  sections: {
    added: "This site's lessons",
    challenges: 'Challenges',
    demos: 'Demos',
    sandboxes: 'Sandboxes',
  },
  challengeAbout: 'This cluster has a fault. Find the cause and fix it.',
  difficulties: { beginner: 'Beginner', intermediate: 'Intermediate', advanced: 'Advanced' },
  minutes: (count: number) => `${count} min`,
  position: (number: number, all: number) => `Lesson ${number} of ${all}`,
  recap: 'Recap',
  requires: 'Builds on',
  neighbours: 'Previous and next',
  prev: 'Previous',
  next: 'Next',
  licences: 'Licences',
};

const zh: typeof en = {
  locale: 'zh_CN',
  mainTitle: 'Kubarium：动手学 Kubernetes',
  indexTitle: 'Kubernetes 课程与挑战',
  about: 'Kubarium 在浏览器里模拟一个完整的 Kubernetes 集群。输入真实的命令，观察集群如何响应。',
  needs: '在浏览器中运行，无需安装，无需注册。',
  previewAlt: 'Kubarium 中的一节课：任务、清单、三个运行中的 Pod 和控制台',
  pictureAlt: (title) => `“${title}”中的模拟集群`,
  open: '打开 Kubarium',
  allLessons: '全部课程',
  contents: '目录',
  start: { lesson: '开始学习', challenge: '开始挑战', demo: '开始演示', sandbox: '打开沙盒' },
  sections: { added: '本站课程', challenges: '挑战', demos: '课堂演示', sandboxes: '沙盒' },
  challengeAbout: '这个集群出了故障。找出原因，把它修好。',
  difficulties: { beginner: '入门', intermediate: '进阶', advanced: '高级' },
  minutes: (count) => `${count} 分钟`,
  position: (number, all) => `第 ${number} 课，共 ${all} 课`,
  recap: '小结',
  requires: '先修课程',
  neighbours: '翻页',
  prev: '上一个',
  next: '下一个',
  licences: '许可证',
};

export const texts: Bilingual<typeof en> = { en, zh };
