/** The common filters of `ss`: `state established '( dport = :6443 or sport = :6443 )'`. */
import { notSimulatedError } from '../../command.ts';
import { UsageError } from '../../numbers.ts';

/** A row of ss: protocol, state, the two queues, the local address and the peer's address. */
type Row = readonly string[];

const stateNames: Readonly<Record<string, RegExp>> = {
  all: /./,
  connected: /^(?!LISTEN|UNCONN)/,
  established: /^ESTAB/,
  listening: /^LISTEN/,
  'syn-sent': /^SYN-SENT/,
};

const otherStates =
  /^(big|bucket|synchronized|syn-r(ec)?v|fin-wait-[12]|time-wait|closed?|close-wait|last-ack|closing|unconnected|unconn|estab|listen)$|[A-Z]/;

/** Parses states, followed by conditions that are joined with `and` and `or`. Throws a UsageError. */
export function parseSocketFilter(operands: readonly string[]): {
  hasStates: boolean;
  matches: (row: Row) => boolean;
} {
  const whole = operands.join(' ');
  const refusal = () => notSimulatedError(`the filter '${whole}'`);
  const states: RegExp[] = [];
  const rest = whole.replaceAll(/state +(\S+)/g, (_, name: string) => {
    if (!Object.hasOwn(stateNames, name))
      throw otherStates.test(name) ? refusal() : new UsageError(`wrong state name: ${name}`, 255);
    states.push(stateNames[name] as RegExp);
    return '';
  });
  const conditionOf = (text: string) => {
    const [, field, operator, ip, port] =
      /^([sd]port|src|dst) *(==?|!=|eq)? *(\d+(?:\.\d+){3})?:?(\d+)?$/.exec(text.trim()) ?? [];
    if (field === undefined) throw refusal();
    return (row: Row) => {
      const [ownIp, ownPort] = (row[field.startsWith('s') ? 4 : 5] ?? '').split(':');
      return ((ip ?? ownIp) === ownIp && (port ?? ownPort) === ownPort) !== (operator === '!=');
    };
  };
  const expression = rest.trim().replace(/^\(([^()]*)\)$/, '$1');
  const alternatives =
    expression === ''
      ? [[]]
      : expression.split(' or ').map((one) => one.split(' and ').map(conditionOf));
  return {
    hasStates: states.length > 0,
    matches: (row) =>
      (states.length === 0 || states.some((state) => state.test(row[1] ?? ''))) &&
      alternatives.some((all) => all.every((condition) => condition(row))),
  };
}
