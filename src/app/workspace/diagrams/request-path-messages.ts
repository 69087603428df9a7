import type {
  PathStep,
  RequestPath,
  RequestPathData,
  ServiceStep,
} from '../../../worker/protocol.ts';
import { translated } from './definition.ts';
import { chosenRequest, earlierOptions } from './earlier.ts';
import { messages } from './messages.ts';
import { problemInChinese, problemInEnglish } from './request-path-problems.ts';

const en = {
  title: 'Request path',
  empty: 'Send a request with curl, wget, nslookup or the browser to see its path here.',
  options: earlierOptions('Earlier requests', (steps) => `−${steps}`),
  results: {
    answered: 'Answered',
    connected: 'Connected',
    waiting: 'Waiting for an answer',
    refused: 'Connection refused',
    unreachable: 'Unreachable',
    unanswered: 'No answer',
    unresolved: 'Name not resolved',
  },
  by: (name: string) => `from ${name}`,
  dns: 'DNS lookup',
  noAnswer: 'no answer',
  links: {
    network: 'network',
    internet: 'to the internet',
    overlay: 'overlay network (VXLAN)',
    'port-forward': 'kubectl port-forward',
  },
  source: 'source becomes',
  destination: 'destination becomes',
  viaEndpoints: 'endpoints only',
  notReady: 'not ready',
  tally: (count: number) => `Last ${count} requests to this address`,
  failed: 'no answer',
  problem: problemInEnglish,
  client: (who: string, program: string) => `${program} starts the request in ${who}.`,
  server: (who: string, address: string) => `It reaches ${who} at ${address}.`,
  podOn: (pod: string, machine: string) => `the Pod ${pod} on ${machine}`,
  service: ({ name, by, address }: ServiceStep, machine: string) =>
    by === 'endpoints'
      ? `The ingress controller uses the endpoints of the Service ${name}.`
      : `On ${machine}, ${address} belongs to the Service ${name} (${by}).`,
  endpoints: (names: readonly string[]) => `Endpoints: ${names.join(', ')}.`,
  chosen: 'chosen',
  ingress: (name: string, rule: string, service: string) =>
    `The rule ${rule} of the ${name} leads to the Service ${service}.`,
  leaves: (machine: string, link: string) => `It leaves ${machine}: ${link}.`,
  describe,
};

const zh: typeof en = {
  title: '请求路径',
  empty: '用 curl、wget、nslookup 或浏览器发送一个请求，这里就会显示它的路径。',
  options: earlierOptions('之前的请求', (steps) => `−${steps}`),
  results: {
    answered: '已响应',
    connected: '已连接',
    waiting: '等待响应',
    refused: '连接被拒绝',
    unreachable: '不可达',
    unanswered: '没有响应',
    unresolved: '域名解析失败',
  },
  by: (name) => `来自 ${name}`,
  dns: 'DNS 查询',
  noAnswer: '没有应答',
  links: {
    network: '网络',
    internet: '互联网',
    overlay: '覆盖网络（VXLAN）',
    'port-forward': 'kubectl port-forward',
  },
  source: '源地址改为',
  destination: '目标地址改为',
  viaEndpoints: '只使用端点',
  notReady: '未就绪',
  tally: (count) => `发往该地址的最近 ${count} 个请求`,
  failed: '没有响应',
  problem: problemInChinese,
  client: (who, program) => `${program} 在 ${who} 中发起请求。`,
  server: (who, address) => `请求到达 ${who}，地址为 ${address}。`,
  podOn: (pod, machine) => `${machine} 上的 Pod ${pod}`,
  service: ({ name, by, address }, machine) =>
    by === 'endpoints'
      ? `Ingress 控制器使用 Service ${name} 的端点。`
      : `在 ${machine} 上，${address} 属于 Service ${name}（${by}）。`,
  endpoints: (names) => `端点：${names.join('、')}。`,
  chosen: '被选中',
  ingress: (name, rule, service) => `${name} 的规则 ${rule} 指向 Service ${service}。`,
  leaves: (machine, link) => `请求离开 ${machine}：${link}。`,
  describe,
};

export const requestPathMessages = translated(en, zh);

/** Returns `200 OK`, or the name of another result. */
export const resultText = ({ result }: RequestPath): string =>
  (result.type === 'answered' && result.status) || requestPathMessages.current.results[result.type];

export const tallyTotal = ({ tally }: RequestPath): number =>
  tally.reduce((sum, { count }) => sum + count, 0);

function describe(data: RequestPathData, now: number, option?: string): string[] {
  const words = requestPathMessages.current;
  const request = chosenRequest(data, option);
  const { title, at, result, steps, tally } = request;
  const by = result.type === 'answered' && result.by ? ` ${words.by(result.by)}` : '';
  const counts = tally.map(({ name, count }) => `${name || words.failed} ${count}`);
  return [
    `${title} (${messages.current.ago((now - at) / 1000)}): ${resultText(request)}${by}`,
    ...steps.flatMap(describeStep),
    ...(tallyTotal(request) > 1
      ? [`${words.tally(tallyTotal(request))}: ${counts.join(', ')}`]
      : []),
  ];
}

function describeStep(step: PathStep): string | string[] {
  const words = requestPathMessages.current;
  const { machine } = step;
  const who = (pod: string): string => (pod ? words.podOn(pod, machine) : machine);
  switch (step.type) {
    case 'client':
      return words.client(who(step.pod), step.program);
    case 'server':
      return words.server(who(step.pod), step.address);
    case 'dns':
      return step.lookups.map(
        ({ name, answer }) => `${words.dns} ${name}: ${answer || words.noAnswer}`,
      );
    case 'service': {
      const names = step.endpoints.map(({ name, isReady, isChosen }) =>
        isChosen || !isReady ? `${name} (${isChosen ? words.chosen : words.notReady})` : name,
      );
      if (step.more > 0) names.push(`+${step.more}`);
      return [words.service(step, machine), ...(names.length > 0 ? [words.endpoints(names)] : [])];
    }
    case 'ingress':
      return words.ingress(`${step.kind ?? 'Ingress'} ${step.name}`, step.rule, step.service);
    case 'source':
    case 'destination':
      return `${machine}: ${words[step.type]} ${step.to}`;
    case 'link':
      return words.leaves(machine, words.links[step.by]);
    case 'problem':
      return words.problem(step, machine)[1];
  }
}
