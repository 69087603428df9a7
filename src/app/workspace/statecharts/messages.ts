/** The messages around a statechart. The names of charts, states and events are in `words/`. */
import { translated } from '../diagrams/definition.ts';

const en = {
  chooseChart: 'Choose a chart',
  controller: 'Controller',
  ownOnly: 'Only my own requests',
  enlarge: 'Enlarge',
  asText: 'Show as text',
  states: 'States',
  legend: { count: 'in it now', entries: 'times entered', recent: 'times entered recently' },
  clickHint: 'Click a state to pause the next time it is entered.',
  describeState: (name: string, count: number, entries: number) =>
    `${name}: ${count} now, entered ${entries === 1 ? 'once' : `${entries} times`}.`,
  pauseOnEntry: 'Pause when it is entered',
  paused: (name: string, state: string) => `Paused: ${name} entered “${state}”.`,
  movedOn: (state: string) => `It went on to “${state}” in the same instant.`,
  showPause: 'Show it in the state diagram',
  lastTransition: 'Last transition',
  went: (name: string, from: string, to: string) =>
    from === to ? `${name} entered “${to}” again.` : `${name} went from “${from}” to “${to}”.`,
  started: (name: string, state: string) => `${name} started in “${state}”.`,
  nothingYet: 'Nothing has run through this chart recently.',
  nothingOfMine: 'You have sent no request yet. Run a kubectl command.',
  path: 'Its path',
  earlier: 'Earlier transitions are not kept.',
  start: 'start',
  exits: 'Transitions from here',
  finalState: 'This is a final state.',
  dueIn: (seconds: string) => `in ${seconds} s`,
  latest: 'Follow the latest',
  omitted: (count: number) => `${count} more are not listed.`,
  stopped: 'stopped',
  transition: (from: string, to: string, event: string) =>
    `From “${from}” to “${to}” on “${event}”:`,
  position: 'Time on the timeline',
};

const zh: typeof en = {
  chooseChart: '选择状态图',
  controller: '控制器',
  ownOnly: '只看我自己的请求',
  enlarge: '放大',
  asText: '显示为文字',
  states: '状态',
  legend: { count: '当前数量', entries: '进入次数', recent: '最近的进入次数' },
  clickHint: '点击一个状态，下次进入它时会暂停。',
  describeState: (name, count, entries) => `${name}：当前 ${count} 个，进入过 ${entries} 次。`,
  pauseOnEntry: '进入时暂停',
  paused: (name, state) => `已暂停：${name} 进入了“${state}”。`,
  movedOn: (state) => `它在同一时刻继续转换到了“${state}”。`,
  showPause: '在状态图中查看',
  lastTransition: '最近一次转换',
  went: (name, from, to) =>
    from === to ? `${name} 再次进入“${to}”。` : `${name} 从“${from}”转换到“${to}”。`,
  started: (name, state) => `${name} 从“${state}”开始。`,
  nothingYet: '最近没有任何东西经过这个状态图。',
  nothingOfMine: '你还没有发送过请求。请运行一条 kubectl 命令。',
  path: '它的路径',
  earlier: '更早的转换没有保留。',
  start: '开始',
  exits: '从这里出发的转换',
  finalState: '这是一个最终状态。',
  dueIn: (seconds) => `${seconds} 秒后`,
  latest: '跟随最新的',
  omitted: (count) => `另有 ${count} 个未列出。`,
  stopped: '已停止',
  transition: (from, to, event) => `发生“${event}”时，从“${from}”到“${to}”：`,
  position: '时间线上的时刻',
};

export const messages = translated(en, zh);
