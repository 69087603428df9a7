import type { messages as english } from '../en/pager.ts';

export const messages: typeof english = {
  quit: '退出',
  next: '下一页',
  previous: '上一页',
  search: '搜索',
  space: '空格',
  helpTitle: '帮助',
  position: (first, last, all) => `第 ${first}-${last} 行，共 ${all} 行`,
  waiting: '（等待后续输出）',
  notFound: '没有找到匹配项',
  noPattern: '请先按 / 输入要搜索的内容',
  invalidPattern: '正则表达式无效',
  unknownKey: '此键在这里无效，按 q 退出。',
  cannotFollow: '要跟踪文件，请使用 tail -f',
  option: (letter, isOn) => `-${letter} 已${isOn ? '开启' : '关闭'}`,
  help: `q          退出，或关闭本帮助
空格  b    下一页、上一页
d  u       向下、向上翻半页
j  k       向下、向上一行，也可用回车键和方向键
g  G       跳到开头、末尾；20g 跳到第 20 行
/关键词    向下搜索；?关键词 向上搜索
n  N       下一个、上一个匹配项
&关键词    只显示匹配的行；只输入 & 可恢复
←  →       左右滚动
F          跟踪正在运行的命令的输出
-N -S -i   开关：显示行号、不折行、忽略大小写
Alt+U      隐藏或显示高亮
`,
};
