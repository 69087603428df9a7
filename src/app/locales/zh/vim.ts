import type { messages as english } from '../en/vim.ts';

export const messages: typeof english = {
  notSimulated: (what) => `这里的 vim 未模拟：${what}`,
  noEffect: (file, lines) => `${file} 中的这些设置在这里不起作用：${lines}`,
  wayOut: '输入 :wq 并回车可保存退出；输入 :q! 并回车则不保存退出。',
  howToSave: '要保存，请先按 Esc，再输入 :w 并回车。',
  inputMethod: 'vim 命令要用英文输入。请切换输入法，或按 i 开始输入文字。',
  clipboard: '这里的 vim 没有剪贴板寄存器。请用 Ctrl+Shift+C 复制，用 Ctrl+Shift+V 粘贴。',
  help: `i  插入    Esc  结束插入    u  撤销    .  重复    /文字  搜索
dd  剪切一行    yy  复制一行    p  粘贴    V  按行选择    > <  缩进
:w  保存    :wq  保存并退出    :q!  不保存退出`,
};
