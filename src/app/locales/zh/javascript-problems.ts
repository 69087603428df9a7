import type { messages as english } from '../en/javascript-problems.ts';

export const messages: typeof english = {
  unexpected: ({ token }) =>
    `${token === '`' ? '反引号' : `\`${token}\` `}处有语法错误。请检查它前面是否缺少逗号、括号或引号。`,
  unexpectedEnd: () => '文件提前结束了，可能缺少右括号。',
  unclosed: () => '这个字符串缺少结尾的引号。',
  character: ({ found }) =>
    `JavaScript 不允许在这里使用 \`${found}\`。请使用英文半角标点，不要用全角或排版字符。`,
  declaredTwice: ({ name }) => `\`${name}\` 已经声明过了。`,
  awaitOutsideAsync: () => '`await` 只能用在标有 `async` 的函数中。',
  syntax: ({ message }) => `语法错误：${message}`,
  unknownName: ({ name, similar }) =>
    `\`${name}\` 在这里没有定义。${similar ? `你是想写 \`${similar}\` 吗？` : ''}`,
  onlyInCommonJs: ({ name }) =>
    `ES 模块中没有 \`${name}\`。请使用 \`import\`、\`export\` 或 \`import.meta\`。`,
};
