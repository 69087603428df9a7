/** The strings of the help dialog, loaded when it opens. */

const en = {
  helpTitle: 'Help',
  licences: 'Licences and credits',
  helpIntro:
    'A simulated Kubernetes cluster runs in this tab. Type kubectl commands in the console, ' +
    'and the cluster view shows what the cluster does.',
  shortcuts: 'Shortcuts',
  keysType: 'What you type goes to the console, even after you click somewhere else.',
  keysOnStage: 'In the cluster view (reach it with F6 or Tab)',
  keyNextStep: 'Next step of the lesson',
  keyArea: 'Go to the next part of the page',
  keyInspect: 'Open the inspector; arrow keys move',
  keyPlay: 'Play or pause',
  keyStep: 'Step back, step forward',
  keyUndo: 'Undo, outside of text fields',
  keyPanes: 'Go to the console, go to the editor',
  keyPresent: 'Present',
  keyLooks: 'Theme, language',
  keyHelp: 'This help',
  keyEscape: 'Close, or clear the selection',
  keyActions: 'Actions for the selected object',
  settings: 'Settings',
  singleKeys: 'Single-key shortcuts in the cluster view',
  reduceMotion: 'Reduce motion',
  legend: 'How to read the cluster view',
  legendRim:
    'A capsule is a Pod. Its IP address is on its border, and all its containers share that address.',
  legendAnchor:
    'The squares are containers. The anchor is the pause container, which holds the Pod’s IP address.',
  legendFlag: 'Flags are labels. A label has the same colour everywhere.',
  legendLines:
    'Grey lines go from an owner to the objects it owns. Coloured lines go from a Service to the Pods it selects, and are dotted if the Pod is not ready.',
  legendRing:
    'A ring shows the time left until a container restarts, a grace period ends or an image is pulled.',
  legendWater:
    'The water level is the share of a node’s CPU that its Pods reserve with requests. The dashed line is the same for memory. Neither shows actual usage.',
  legendBuoy:
    'A card with a ring is a Service: one stable address for a group of Pods. It does not run on any node.',
  legendTank:
    'A large box is a machine, usually a node. It is hatched when it is powered off or unreachable.',
  legendDone: 'A Pod with a double border has completed. A Pod with a crack has failed.',
  legendGlow: 'The component that acts in the latest explanation lights up.',
  legendTicks:
    'On the timeline, a flag is one of your commands. Green marks mean ready, amber a warning, red a failure.',
};

const zh: typeof en = {
  helpTitle: '帮助',
  licences: '许可证与致谢',
  helpIntro:
    '这个标签页里运行着一个模拟的 Kubernetes 集群。在控制台输入 kubectl 命令，集群视图就会显示集群的变化。',
  shortcuts: '快捷键',
  keysType: '直接输入即可：无论点过哪里，字母都会进入控制台。',
  keysOnStage: '在集群视图中（用 F6 或 Tab 键到达后）',
  keyNextStep: '课程的下一步',
  keyArea: '到页面的下一个区域',
  keyInspect: '打开详情面板；方向键移动',
  keyPlay: '播放或暂停',
  keyStep: '后退一步、前进一步',
  keyUndo: '撤销（不在文本框中时）',
  keyPanes: '到控制台、到编辑器',
  keyPresent: '演示',
  keyLooks: '主题、语言',
  keyHelp: '打开本帮助',
  keyEscape: '关闭、取消选择',
  keyActions: '所选对象的操作',
  settings: '设置',
  singleKeys: '集群视图中的单键快捷键',
  reduceMotion: '减少动画',
  legend: '集群视图图例',
  legendRim: '胶囊表示 Pod。边框上是它的 IP 地址，里面的容器共用这个地址。',
  legendAnchor: '小方块表示容器。锚表示 pause 容器，它持有 Pod 的 IP 地址。',
  legendFlag: '小旗表示标签。同一个标签在各处颜色相同。',
  legendLines: '灰线从属主连到它拥有的对象。彩线从 Service 连到它选中的 Pod，虚线表示 Pod 未就绪。',
  legendRing: '圆环是倒计时：距离容器重启、宽限期结束或镜像拉取完成还有多久。',
  legendWater: '水位表示节点的 CPU 被 Pod 的资源请求预留了多少，虚线表示内存。两者都不是实际用量。',
  legendBuoy: '带圆环的卡片表示 Service：一组 Pod 的固定地址。它不运行在任何节点上。',
  legendTank: '大方框表示一台机器，通常就是节点。有斜线表示它已关机或失联。',
  legendDone: '双层边框表示 Pod 已完成，裂纹表示 Pod 失败。',
  legendGlow: '最新一条讲解里执行操作的组件会亮起。',
  legendTicks: '时间轴上的小旗是你的命令。绿色：就绪；黄色：警告；红色：故障。',
};

/** The help dialog's strings by language. */
export const helpMessages = { en, zh };
