/** The guesses of stand-ins, as additions to a cause. Code is in backquotes. */
import type { GuessTexts } from '../cause-texts.ts';

const standIn = (image: string): string => `\`${image}\` 的替身镜像`;
const program = (command: string): string => (command ? ` \`${command}\`` : '镜像自带的程序');
const writers: Readonly<Record<string, string>> = {
  job: 'Job',
  pod: 'Pod',
  init: 'Init 容器',
  controller: '容器',
};
const sources = { env: '环境变量', args: '参数', file: '文件' };
const untested = (image: string, limit: string): string =>
  `${standIn(image)}只占用 1 MB 内存，所以 ${limit} 的内存限制没有得到检验。`;
const onlyHere = '这可能只在 Kubarium 中发生：';

export const messages: GuessTexts = {
  skippedProgram: ({ image, command }) =>
    `${onlyHere}${standIn(image)}跳过了${program(command)}，它本该写入的内容都不存在。`,
  emptyOutput: ({ image, command }) =>
    `${onlyHere}${standIn(image)}跳过了${program(command)}，所以它的输出是空的。`,
  skippedWriter: ({ image, role, writer, kind }) =>
    `这个 ${kind} 很可能本该由 ${writers[role]} \`${writer}\` 写入，但 ${standIn(image)}跳过了它的程序。`,
  failedProbe: ({ image }) =>
    `${onlyHere}${standIn(image)}不运行真实的程序，而探针需要的文件可能正是由它写入的。你可以让替身镜像通过这类探针。`,
  failedHook: ({ image }) => `${onlyHere}${standIn(image)}没有这个回调可能需要的文件和程序。`,
  skippedProbe: ({ image, command }) =>
    `${standIn(image)}跳过了探针中的 \`${command}\`，直接视为成功。真实的程序可能通不过这个探针，例如在完成初始化之前。`,
  neverReady: ({ image }) => `${standIn(image)}被设为永不就绪。`,
  readyWithCalls: ({ image, services }) =>
    `${standIn(image)}被设为只在必需的调用都成功时才就绪：\`${services}\`。`,
  missingPath: ({ image, path }) => `${standIn(image)}被设为对 \`${path}\` 返回 404。`,
  lowLimit: ({ image, limit }) =>
    `${untested(image, limit)}小型 Go 程序也许够用，Java、Node.js 或 Python 程序则很可能被 OOMKilled。`,
  lowLimitForJava: ({ image, limit }) =>
    `${untested(image, limit)}从配置看这是 Java 程序，它很可能被 OOMKilled。`,
  heapAboveLimit: ({ image, limit, option }) =>
    `${untested(image, limit)}设置了 \`${option}\`，真实程序光是堆就可能占满这个限制。`,
  memory: ({ image, memory }) =>
    `${standIn(image)}被设为占用 ${memory} 内存。真实的程序可能用得更多或更少。`,
  startTime: ({ image, time }) =>
    `${standIn(image)}被设为需要 ${time} 才能启动。真实的程序可能更快或更慢。`,
  sigterm: ({ image, value, isDescribed }) =>
    isDescribed
      ? `${standIn(image)}遵循镜像描述中的 \`sigterm: ${value}\`。`
      : `这基于一个猜测：${standIn(image)}收到 SIGTERM 就立即退出。真实的程序可能还会继续服务一段时间。`,
  call: ({ image, service, source, isDescribed }) =>
    isDescribed || source.in === 'description'
      ? `这次调用是假定的：\`${image}\` 的镜像描述说它必须调用 \`${service}\`。`
      : `这次调用是假定的：${standIn(image)}在${sources[source.in]} \`${source.name}\` 中发现了 \`${service}\`。真实的程序也许没有它也能工作。`,
};
