/**
 * Finds the fact that makes an expression false. Inside `exists` it follows the item that meets most
 * of the condition, and inside `all` the first that fails it.
 */
import { type ASTNode, parse } from '@marcbachmann/cel-js';
import { serialize } from '../../../api/cel/serialize.ts';
import { explainCall, findFunction } from '../../goals/functions/index.ts';
import type { Finding, Relation, Subject } from './finding.ts';
import {
  conjunctsOf,
  itemOf,
  nameIn,
  type Source,
  sourceOf,
  type Sources,
  withField,
} from './subject.ts';
import { firstDifference, printValue } from './values.ts';

/** Returns the value of an expression; undefined on an error, such as a missing key. */
export type Evaluate = (expression: string) => unknown;

/** Returns undefined if the expression is true, or has no such single fact. */
export function examine(expression: string, evaluate: Evaluate): Finding | undefined {
  try {
    return new Examiner(evaluate, evaluate, new Map()).find(parse(expression).ast, true);
  } catch {
    // A finding only adds to the explanation, so an unusual expression must not fail the score.
    return undefined;
  }
}

const textTests: readonly string[] = ['contains', 'startsWith', 'endsWith', 'matches'];

class Examiner {
  private readonly evaluate: Evaluate;
  /** Evaluates for all the items that came equally close, and not only for the first. */
  private readonly evaluateAll: Evaluate;
  private readonly sources: Sources;

  constructor(evaluate: Evaluate, evaluateAll: Evaluate, sources: Sources) {
    this.evaluate = evaluate;
    this.evaluateAll = evaluateAll;
    this.sources = sources;
  }

  /** Explains why a condition does not have the wanted value. */
  find(node: ASTNode, wanted: boolean): Finding | undefined {
    if (this.valueOf(node) === wanted) return undefined;
    switch (node.op) {
      case '!_':
        return this.find(node.args, !wanted);
      case '&&':
      case '||': {
        const [left, right] = node.args;
        // In `!a || b` and `!(a && b)`, the left side only says when the right one applies.
        const isRightFirst = node.op === '&&' ? !wanted : wanted && left.op === '!_';
        const [first, second] = isRightFirst ? [right, left] : [left, right];
        return this.find(first, wanted) ?? this.find(second, wanted);
      }
      case '?:':
        return this.find(node.args[this.valueOf(node.args[0]) === true ? 1 : 2], wanted);
      case '!=':
        return this.compare(node.args, '==', !wanted);
      case '==':
      case '<':
      case '<=':
      case '>':
      case '>=':
        return this.compare(node.args, node.op, wanted);
      case 'in': {
        const [item, list] = node.args;
        if (list.op === 'list') return this.compare([item, list], 'in', wanted);
        return this.compare([list, item], 'contains', wanted);
      }
      case 'call':
        return this.findInCall(node.args, wanted);
      case 'rcall':
        return this.findInMethod(node.args, wanted);
      default:
        return this.describe(node, '==', true, { actual: this.valueOf(node), want: wanted });
    }
  }

  private findInCall([name, args]: [string, ASTNode[]], isWanted: boolean): Finding | undefined {
    const [first] = args;
    if (name === 'has' && first)
      return this.describe(first, 'set', isWanted, { actual: this.valueOf(first), want: '' });
    if (name !== 'can') return this.findInFunction(name, args, isWanted);
    const [user = '', verb = '', resource = '', namespace = ''] = args.map((each) =>
      printValue(this.valueOf(each)),
    );
    return { is: 'permission', user, verb, resource, namespace, isWanted };
  }

  private findInFunction(name: string, args: ASTNode[], wanted: boolean): Finding | undefined {
    const values = args.map((each) => this.valueOf(each));
    const mismatch = explainCall(findFunction(name), values);
    if (mismatch) {
      const { actual, want, ...subject } = mismatch;
      return {
        is: 'value',
        subject,
        relation: '==',
        isNegated: false,
        want: printValue(want),
        actual: printValue(actual),
      };
    }
    const [first, second] = args;
    if (first === undefined) return undefined;
    if (name === 'tolerates') {
      const actual = this.evaluate(`podSpecOf(${serialize(first)}).tolerations`);
      return this.describe(first, 'contains', wanted, { actual, want: values[1] }, ['tolerations']);
    }
    if (name === 'selects' && second) {
      const actual = this.evaluate(`${serialize(second)}.metadata.labels`);
      return this.describe(second, 'contains', wanted, { actual, want: values[0] }, [
        'metadata.labels',
      ]);
    }
    const source = sourceOf(first, this.sources);
    return source?.exists !== undefined && !values[0] ? this.absent(source) : undefined;
  }

  private findInMethod(
    [method, list, [item, condition]]: [string, ASTNode, ASTNode[]],
    wanted: boolean,
  ): Finding | undefined {
    if (item && textTests.includes(method))
      return this.compare([list, item], method as Relation, wanted);
    if (item?.op !== 'id' || !condition || !['exists', 'all'].includes(method)) return undefined;
    const filtered = (items: string, test: string): string =>
      `${items}.filter(${item.args}, ${test})`;
    const hasItems = (items: string): boolean => this.evaluate(`size(${items}) > 0`) === true;
    let items = `(${serialize(list)})`;
    const source = itemOf(sourceOf(list, this.sources));
    const areObjects = source?.kind !== undefined && source.field === undefined;
    const isSearch = method === 'exists' && wanted;
    const name = areObjects && isSearch ? nameIn(condition) : undefined;
    const missing = areObjects && this.absent({ ...source, ...(name && { name }) });
    if (!hasItems(items))
      return missing || this.describe(list, 'any', true, { actual: '', want: '' });
    const whole = serialize(condition);
    const tests = isSearch
      ? conjunctsOf(condition).map(serialize)
      : [wanted ? `!(${whole})` : whole];
    for (const test of tests) {
      const isIdentity = /^\w+\.metadata\.name(space)?\b/.test(test);
      if (hasItems(filtered(items, test))) items = filtered(items, test);
      else if (missing && isSearch && isIdentity) return missing;
      else break;
    }
    const each = (text: string, of: string): unknown =>
      this.evaluate(`${of}.map(${item.args}, ${text})`);
    const evaluate: Evaluate = (text) =>
      (each(text, `[${items}[0]]`) as unknown[] | undefined)?.[0];
    const evaluateAll: Evaluate = (text) => each(text, items) ?? evaluate(text);
    const found = areObjects ? { name: printValue(evaluate(item.args)) } : {};
    const sources = new Map(this.sources).set(item.args, source && { ...source, ...found });
    const inner = new Examiner(evaluate, isSearch && !areObjects ? evaluateAll : evaluate, sources);
    return inner.find(condition, wanted);
  }

  private compare([left, right]: [ASTNode, ASTNode], relation: Relation, wanted: boolean) {
    const [actual, want] = [left, right].map((side) => this.valueOf(shown(side)));
    const { path, ...values } =
      relation === '==' ? firstDifference(actual, want) : { path: [], actual, want };
    const isSame = relation === '==' && sourceOf(right, this.sources)?.isAtStart === true;
    const text = serialize(shown(left));
    // Several items may have been candidates, so name the values of them all.
    const all = path.length === 0 ? this.evaluateAll(text) : undefined;
    const distinct =
      Array.isArray(all) && this.evaluateAll !== this.evaluate ? [...new Set(all)] : undefined;
    const found = { want: values.want, actual: distinct ?? values.actual };
    return this.describe(left, isSame ? 'same' : relation, wanted, found, path);
  }

  private describe(
    node: ASTNode,
    relation: Relation,
    wanted: boolean,
    values: { readonly actual: unknown; readonly want: unknown },
    path: readonly string[] = [],
  ): Finding {
    const source = path.reduce(withField, sourceOf(node, this.sources) ?? {});
    const [actual, want] = [printValue(values.actual), printValue(values.want)];
    if (actual === '' && source.exists !== undefined && this.evaluate(source.exists) !== true)
      return this.absent(source);
    return { is: 'value', subject: subjectOf(source), relation, isNegated: !wanted, want, actual };
  }

  private absent({ kind = '', name }: Source): Finding {
    return { is: 'absent', subject: { kind, ...(name !== undefined && { name }) } };
  }

  private valueOf(node: ASTNode): unknown {
    return this.evaluate(serialize(node));
  }
}

/** A quantity or a schedule is shown as it was written. */
const shown = (node: ASTNode): ASTNode =>
  (node.op === 'call' && ['quantity', 'cron'].includes(node.args[0]) && node.args[1][0]) || node;

const subjectOf = ({ exists: _exists, isAtStart: _isAtStart, ...subject }: Source): Subject =>
  subject;
