import type { FieldParent, WantedValue } from '../../../worker/protocol.ts';
import type { messages as english } from '../en/yaml-problems.ts';

const where = ({ field, isItem }: FieldParent): string =>
  field === '' ? '最外层' : ` \`${field}\` ${isItem ? '的列表项里' : '下面'}`;

const signs: Record<string, string> = {
  ':': '冒号',
  ',': '逗号',
  '.': '句号',
  '-': '横线或破折号',
  '"': '引号',
  "'": '引号',
};

const types = { number: '数字', boolean: '布尔值' };

const needs = (example: string): Record<WantedValue, string> => ({
  string: '只能是单个值，不能是列表或一组字段。带冒号或括号的文本要加引号。',
  number: '必须是整数，不带单位。',
  boolean: '只能是 `true` 或 `false`。',
  map: `需要一组字段，而不是单个值。每个字段单独占一行，例如 \`${example}\`。`,
  list: `是列表。请在它下面每行写一项，例如 \`${example}\`。`,
});

export const messages: typeof english = {
  character: ({ found, wanted }) =>
    `这里写的是全角${signs[wanted] ?? '字符'} \`${found}\`，要改用英文半角的 \`${wanted}\`。`,
  unusualSpace: () => '这一行有全角空格、不换行空格或不可见字符。YAML 只认普通的半角空格。',
  tab: () => '这一行用了制表符（Tab）缩进。YAML 只能用空格缩进。',
  codeFence: () => '这一行是 Markdown 的代码块标记，不是 YAML，请删掉。',
  shellLine: () => '这一行属于 Shell 命令，不是 YAML。命令要在控制台里输入。',
  prompt: ({ found }) => `行首的 \`${found}\` 是一起复制过来的 Shell 提示符，请删掉。`,
  spaceAfterColon: ({ wanted }) => `冒号后面要有一个空格：\`${wanted}\`。`,
  spaceAfterDash: ({ wanted }) => `列表项要以短横线加空格开头：\`${wanted}\`。`,
  missingColon: ({ wanted }) => `字段名后面少了冒号，应写成 \`${wanted}\`。`,
  notColon: ({ found, wanted }) => `YAML 用冒号加空格，不用 \`${found}\`。应写成 \`${wanted}\`。`,
  notField: ({ found }) => `\`${found}\` 不是 \`key: value\` 的形式。如果是注释，请以 \`#\` 开头。`,
  unclosed: ({ found, wanted }) =>
    `这一行的 \`${found}\` 没有闭合，请补上与它配对的 \`${wanted}\`。`,
  needsQuotes: ({ found, wanted }) => `以 \`${found}\` 开头的值要加引号：\`${wanted}\`。`,
  secondColon: ({ field }) =>
    `YAML 把第二个冒号当成了另一个字段。每个字段要单独占一行；如果冒号是 \`${field}\` 的值的一部分，请去掉它后面的空格，或给值加上引号。`,
  valueAndFields: ({ field, found }) =>
    `\`${field}\` 的内容是它下面的几行，所以冒号后面不能再写 \`${found}\`。`,
  missingSeparator: () => '从这里开始是第二份清单，前面要加一行 `---`。',
  badSeparator: () => '两份清单之间的分隔行只能是 `---`，而且不能缩进。',
  indentation: ({ field, found, wanted, parent }) =>
    `\`${field}\` 应该写在${where(parent)}。请缩进 ${wanted} 个空格，现在是 ${found} 个。`,
  misaligned: () => '这里的缩进和上下几行对不上。同一层级的字段必须左对齐。',
  missingDash: ({ field }) => `\`${field}\` 是列表，每一项都要以 \`-\` 加空格开头。`,
  dashInMap: ({ field }) => `\`${field}\` 不是列表，它的字段前面不要加 \`-\`。`,
  dashInItem: ({ field }) =>
    `短横线表示新的列表项，但 \`${field}\` 和相邻的字段是一组的。请去掉短横线。`,
  duplicate: ({ field, firstLine, isInItem }) =>
    `第 ${firstLine} 行已经写过 \`${field}\`，只有最后一个会生效。${isInItem ? '请删掉一个，或用 `-` 另起一项。' : '请只保留一个。'}`,
  misspelt: ({ found, wanted }) => `这里不能写 \`${found}\`。你是想写 \`${wanted}\` 吗？`,
  wrongCase: ({ found, wanted }) => `这里区分大小写：应写成 \`${wanted}\`，而不是 \`${found}\`。`,
  misplaced: ({ field, parent, path, beside }) =>
    `这一层没有 \`${field}\` 字段。它应该写在${beside ? `外层，和 \`${beside}\` 对齐` : where(parent)}：\`${path}\`。`,
  missingParent: ({ field, name }) => `\`${field}\` 上面缺少一行 \`${name}:\`。`,
  extraLevel: ({ field, parent }) =>
    `这类资源在这里没有 \`${field}\` 这一层。请删掉这一行，把它的内容直接写在${where(parent)}。`,
  resourceLevel: ({ field }) =>
    `\`${field}\` 要再往里一层，写在 \`requests\`${field === 'storage' ? '' : ' 或 `limits`'} 下面。`,
  envItem: () => '`env` 里的每个变量要写两行：先写 `- name: …`，下一行写 `value: …`。',
  blockText: ({ field, wanted }) =>
    `\`${field}\` 的多行文本要比字段名缩进得更深。请把这些行缩进 ${wanted} 个空格。`,
  unknownField: ({ field, path }) =>
    `这一层没有 \`${field}\` 字段。用 \`kubectl explain ${path}\` 可以查看有哪些字段。`,
  placeholder: () => '这里还有空没填。请把 `___` 换成正确的内容。',
  tooNew: ({ found, added, release }) =>
    `\`${found}\` 从 Kubernetes ${added} 起才能使用，而这个集群的版本是 ${release}。`,
  removedField: ({ field, last, release }) =>
    `\`${field}\` 在 Kubernetes ${last} 之后已被移除，而这个集群的版本是 ${release}。`,
  featureGate: ({ field, gate }) => `\`${field}\` 依赖特性门控 \`${gate}\`，这个集群没有启用它。`,
  unknownKind: ({ found }) =>
    `\`${found}\` 不是内置的资源类别。用 \`kubectl api-resources\` 可以查看所有类别及其 \`apiVersion\`。`,
  apiVersion: ({ kind, found, wanted }) =>
    `${kind} 要用 \`apiVersion: ${wanted}\`，而不是 \`${found}\`。`,
  unknownValue: ({ field, found, values }) =>
    `\`${field}\` 不能是 \`${found}\`。可选的值有 \`${values.join('`、`')}\`。`,
  unquoted: ({ field, found, readAs }) =>
    `\`${field}\` 需要字符串，但 YAML 会把 \`${found}\` 当成${types[readAs]}。请加上引号：\`"${found}"\`。`,
  quoted: ({ field, wanted, type }) =>
    `这里的 \`${field}\` 需要${types[type]}，加了引号就成了字符串。请直接写 \`${wanted}\`。`,
  wrongType: ({ parent, type, example }) =>
    `\`${parent.field}\` ${parent.isItem ? '的每一项' : ''}${needs(example)[type]}`,
  quantity: ({ field, found }) =>
    `\`${found}\` 不是 \`${field}\` 的有效数量。请写成 ${field.endsWith('cpu') ? '`500m` 或 `2`' : '`128Mi` 或 `1Gi`'} 这样的形式。`,
  missingField: ({ field, parent }) => `在${where(parent)}，必填字段 \`${field}\` 还没有填写。`,
  controlCharacters: () => '这一行有 YAML 不允许的控制字符。文件必须是 UTF-8 编码的纯文本。',
  unreadable: ({ detail }) =>
    `这一行附近的 YAML 无法解析，请检查缩进、引号和逗号。解析器的原始报错：\`${detail}\`。`,
};
