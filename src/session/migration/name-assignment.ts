/**
 * Assigns typed names to objects: in a history that another program plays, chance gives other names.
 * Then an object that is there and could have the name gets it, when the history is played once more.
 */
import type { ApiObject } from '../../api/object.ts';
import type { Node, Pod, Service } from '../../api/types.gen.ts';
import { isInCidr } from '../../host/net/address.ts';
import type { RecordedChoices, Choices } from '../../kernel/index.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { isAddress, isContainerId, isNodePort, ownerOf, stemOf } from './typed-words.ts';

/** kubeadm gives Services the addresses of a /12. */
const serviceBits = 12;

/** A choice that chance made: `name Pod default/web-7f8c- 2` → `web-7f8c-x2k9p`. */
interface Made {
  readonly key: string;
  readonly value: string;
  /** `name`, `address`, `port`. */
  readonly what: string;
  readonly kind: string;
  readonly namespace: string;
  /** Of a name the stem; else the object's name (and of a port its number). */
  readonly of: string;
  /** How many were made before it. */
  readonly index: number;
}

function* madeIn(choices: Choices): Generator<Made> {
  let index = 0;
  for (const [key, value] of choices.made) {
    const [what = '', kind = '', path = ''] = key.split(' ');
    const slash = path.indexOf('/');
    const [namespace, of] = [path.slice(0, slash), path.slice(slash + 1)];
    yield { key, value, what, kind, namespace, of, index: index++ };
  }
}

/** Which object has which generated name, address, port or id, at a moment of a history. */
export class NameAssignment {
  private readonly cluster: ClusterState;
  private readonly choices: Choices;
  private readonly book: RecordedChoices;

  /** @param book what was assigned already: who has got something by it gets nothing else. */
  constructor(cluster: ClusterState, choices: Choices, book: RecordedChoices = {}) {
    this.cluster = cluster;
    this.choices = choices;
    this.book = book;
  }

  /** How many choices were made before the one that gave it; undefined: nobody ever had it. */
  indexOf(word: string): number | undefined {
    for (const { what, value, index } of madeIn(this.choices)) {
      if (value === word || (what === 'id' && value.startsWith(word))) return index;
    }
    return undefined;
  }

  /** Whether an object has it that did not get it by chance. */
  isInUse(word: string): boolean {
    const { cluster } = this;
    if (isAddress(word)) {
      const nodes = [...cluster.of<Node>('Node').values()];
      return (
        [...cluster.of<Pod>('Pod').values()].some(({ status }) => status?.podIP === word) ||
        [...cluster.of<Service>('Service').values()].some(({ spec }) => spec?.clusterIP === word) ||
        nodes.some(({ status }) => status?.addresses?.some(({ address }) => address === word))
      );
    }
    if (isNodePort(word)) {
      return [...cluster.of<Service>('Service').values()].some(({ spec }) =>
        spec?.ports?.some(({ nodePort }) => nodePort === Number(word)),
      );
    }
    for (const { metadata } of cluster.objects.values()) if (metadata.name === word) return true;
    return false;
  }

  /**
   * The choices that give the word to an object that is there now.
   * @param from the choices before this one were the same when the word was typed first.
   * @param isTaken whether a value was typed, too: then it stays where it is.
   */
  choicesFor(
    word: string,
    from: number,
    isTaken: (value: string) => boolean,
  ): Readonly<Record<string, string>> | undefined {
    const free = [...madeIn(this.choices)].filter(
      ({ key, index, value }) => index >= from && !isTaken(value) && !Object.hasOwn(this.book, key),
    );
    if (isAddress(word)) return this.addressChoice(word, free);
    if (isContainerId(word)) return this.idChoice(word, free);
    const able = isNodePort(word) ? this.portChoices(free) : this.nameChoices(word, free);
    const [first] = able;
    return first && { [first.key]: word };
  }

  private portChoices(free: readonly Made[]): Made[] {
    return free.filter(
      (made) => made.what === 'port' && this.find(made, made.of.replace(/:[^:]*$/, '')),
    );
  }

  /** Those with the same stem; else those of the same owner, whose template has another hash now. */
  private nameChoices(word: string, free: readonly Made[]): Made[] {
    const stem = stemOf(word) ?? '';
    const there = free.filter((made) => made.what === 'name' && this.find(made, made.value));
    const same = there.filter(({ of }) => of === stem);
    const able = same.length > 0 ? same : there.filter(({ of }) => ownerOf(of) === ownerOf(stem));
    // People type the names of those that run.
    const isRunning = (made: Made) =>
      (this.find(made, made.value) as Pod | undefined)?.status?.phase === 'Running';
    return [...able.filter(isRunning), ...able.filter((made) => !isRunning(made))];
  }

  /** People look for the id of what has started last. */
  private idChoice(word: string, free: readonly Made[]) {
    const found = free.findLast(
      (made) =>
        made.what === 'id' &&
        made.kind === 'Container' &&
        !made.namespace.startsWith('kube-') &&
        this.cluster.find('Pod', made.of.split('/')[0] ?? '', made.namespace) !== undefined,
    );
    return found && { [found.key]: word + found.value.slice(word.length) };
  }

  private addressChoice(word: string, free: readonly Made[]) {
    const addresses = free.filter(
      (made) => made.what === 'address' && this.find(made, made.of) !== undefined,
    );
    const node = [...this.cluster.of<Node>('Node').values()].find(
      ({ spec }) => spec?.podCIDR !== undefined && isInCidr(word, spec.podCIDR),
    );
    if (node === undefined) {
      const isNear = ({ value }: Made) => isInCidr(word, `${value}/${serviceBits}`);
      const service = addresses.find((made) => made.kind === 'Service' && isNear(made));
      return service && { [service.key]: word };
    }
    const { name } = node.metadata;
    const pods = addresses.filter(({ kind }) => kind === 'Pod');
    const isThere = (made: Made) => (this.find(made, made.of) as Pod).spec?.nodeName === name;
    const pod = pods.find(isThere) ?? pods[0];
    if (pod === undefined) return undefined;
    return { [pod.key]: word, [`node Pod ${pod.namespace}/${pod.of} 1`]: name };
  }

  private find({ kind, namespace }: Made, name: string): ApiObject | undefined {
    return this.cluster.find(kind, name, namespace === '' ? undefined : namespace);
  }
}
