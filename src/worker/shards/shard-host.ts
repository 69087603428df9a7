/** One shard of a world in a worker. It runs the time windows that the coordinator requests. */
import type { Descriptions } from '../../api/open-api.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import { errorDetails } from '../../lib/error-details.ts';
import { type World, worldByName } from '../../world/index.ts';
import { InlineEngine } from '../engine.ts';
import { interestOf } from '../playback/interest.ts';
import type { FromShard, Port, ShardApi, ShardSession, ToShard } from './lockstep-protocol.ts';
import {
  type MachineQuery,
  type MachineDetails,
  runMachineQuery,
} from '../../views/queries/machine-query.ts';

/** Limits that never stop an advance. */
const unlimited = { stopsAtInterest: false, isOver: () => false };

export class ShardHost implements ShardApi {
  private readonly descriptions: () => Descriptions | undefined;
  /** A whole world, before it is narrowed. */
  private engine: InlineEngine | undefined;
  private world: World | undefined;

  constructor(descriptions: () => Descriptions | undefined = () => undefined) {
    this.descriptions = descriptions;
  }

  async replay(session: ShardSession, until: number): Promise<void> {
    const { inputs } = session;
    const { engine, descriptions } = this;
    const isSame = engine !== undefined && isSameWorld(engine, session) && engine.now <= until;
    const chosen =
      isSame && engine.isPrefixOf(inputs) ? engine : createEngine(session, descriptions);
    chosen.setInputs(inputs);
    this.engine = chosen;
    chosen.advance(until, unlimited);
    chosen.world.watch(session.watch);
  }

  async narrow(machines: readonly string[], port: Port): Promise<number> {
    const { engine } = this;
    if (engine === undefined) throw new Error('cannot narrow: no world is open');
    this.engine = undefined;
    const { world } = engine;
    this.world = world;
    world.narrow((name) => machines.includes(name));
    return serveWindows(port, world, (sink) => {
      engine.sink = sink;
    });
  }

  async queryMachine(machine: string, request: MachineQuery): Promise<MachineDetails | undefined> {
    const found = this.world?.machines.get(machine);
    return found === undefined ? undefined : runMachineQuery(found, request);
  }

  async close(): Promise<void> {
    this.engine = undefined;
    this.world = undefined;
  }
}

/**
 * Serves the coordinator's requests on a port.
 * @param redirect called with the new trace sink.
 */
function serveWindows(
  port: Port,
  world: World,
  redirect: (sink: (entry: TraceEntry) => void) => void,
): number {
  const { shard } = world;
  let trace: TraceEntry[] = [];
  let hasInterest = false;
  redirect((entry) => {
    trace.push(entry);
    hasInterest ||= interestOf(entry) !== undefined;
  });
  const window = ({ inbox, limit, stops }: ToShard & { type: 'window' }): FromShard => {
    shard.accept(inbox);
    hasInterest = false;
    const sent = shard.run(limit, stops ? () => hasInterest : undefined);
    const entries = trace;
    trace = [];
    const { now, queue } = shard;
    const isStopped = stops && hasInterest;
    return { type: 'window', nextAt: queue.nextAt, now, isStopped, sent, trace: entries };
  };
  const answer = (message: ToShard): FromShard => {
    switch (message.type) {
      case 'window':
        return window(message);
      case 'input':
        world.enter(message.input);
        return { type: 'input', nextAt: shard.queue.nextAt };
      case 'hashes':
        return { type: 'hashes', hashes: shard.hashes };
    }
  };
  port.onmessage = ({ data }) => {
    try {
      port.postMessage(answer(data as ToShard));
    } catch (error) {
      const message = errorDetails(error);
      port.postMessage({ type: 'crash', message } satisfies FromShard);
    }
  };
  return shard.queue.nextAt;
}

function definitionOf(name: string) {
  const definition = worldByName(name);
  if (definition === undefined) throw new Error(`unknown world ${name}`);
  return definition;
}

function createEngine(
  { world, seed, epoch, inputs, book }: ShardSession,
  descriptions: () => Descriptions | undefined,
) {
  const definition = definitionOf(world);
  const engine = new InlineEngine({
    definition,
    seed,
    epoch,
    inputs,
    book,
    descriptions,
  });
  // The trace is not needed during the replay.
  engine.sink = () => undefined;
  return engine;
}

const isSameWorld = (
  { definition, epoch, seed, world }: InlineEngine,
  session: ShardSession,
): boolean =>
  definition.name === session.world &&
  epoch === session.epoch &&
  seed === session.seed &&
  JSON.stringify(world.plan.book) === JSON.stringify(session.book);
