import { phrasesOf } from '../phrase.ts';

export interface OverlayWords {
  title: [];
  node: [];
  noPods: [];
  network: [];
  internet: [];
  bridge: [];
  card: [];
  from: [machine: string];
  wraps: [];
  unwraps: [];
  router: [count: number];
  outer: [];
  inner: [];
  packet: [];
  notWrapped: [];
  drop: [];
  droppedAt: [machine: string];
  replyDroppedAt: [machine: string];
  noReply: [];
  replied: [];
  refused: [];
  cableCut: [];
  poweredOff: [];
  lost: [];
  partition: [];
  firewall: [rule: string];
  firewallOrPolicy: [];
  noRoute: [];
  noDevice: [];
  noNeighbour: [];
  noEndpoints: [];
  noRule: [];
  sent: [from: string, to: string];
  wrapped: [device: string, to: string];
  crossed: [from: string, to: string];
  unwrapped: [device: string];
  arrived: [name: string];
  dropped: [];
  replyDropped: [];
}

export const say = phrasesOf<OverlayWords>('overlay');
