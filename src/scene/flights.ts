/** Routes messages: out through a machine's cable, along the trunk, and into the other machine. */
import type { Flight, FlightEndpoint } from '../worker/protocol.ts';
import type { FlightGlyph, Frame } from './frame.ts';
import { componentKey, machineKey, memberKey } from './frame.ts';
import type { Box, Point, Route } from './geometry.ts';
import { centreOf, routeOf } from './geometry.ts';

/** Returns a function that routes flights. Routes are cached per frame, since many share one. */
export function flightPlanner(): (flights: readonly Flight[], frame: Frame) => FlightGlyph[] {
  let last: Frame | undefined;
  let routes = new Map<string, Route | undefined>();
  return (flights, frame) => {
    if (frame !== last) routes = new Map();
    last = frame;
    const glyphs: FlightGlyph[] = [];
    for (const flight of flights) {
      const routeKey = `${nameOf(flight.from)} ${nameOf(flight.to)}`;
      if (!routes.has(routeKey)) routes.set(routeKey, plan(flight, frame));
      const route = routes.get(routeKey);
      if (route !== undefined) glyphs.push({ flight, route });
    }
    return glyphs;
  };
}

const nameOf = ({ machine, component = '', pod = '' }: FlightEndpoint): string =>
  `${machine}/${component}/${pod}`;

function plan({ from, to }: Flight, frame: Frame): Route | undefined {
  // If the etcd members are drawn in a ring, their messages travel there.
  const [one, other] = [from, to].map(({ machine, component }) =>
    component === 'etcd' ? frame.places.get(memberKey(machine)) : undefined,
  );
  const isInRing = one !== undefined && other !== undefined;
  const [start, end] = isInRing ? [one, other] : [boxOf(from, frame), boxOf(to, frame)];
  if (start === undefined || end === undefined) return undefined;
  const [first, last] = [centreOf(start), centreOf(end)];
  if (isInRing || from.machine === to.machine)
    return routeOf([rimPoint(start, last), rimPoint(end, first)]);
  const out = frame.ports.get(from.machine);
  const into = frame.ports.get(to.machine);
  if (out === undefined || into === undefined) return routeOf([first, last]);
  const points: Point[] = [rimPoint(start, out.at), out.at, { x: out.at.x, y: out.trunkY }];
  if (out.trunkY !== into.trunkY) {
    points.push({ x: out.riserX, y: out.trunkY }, { x: out.riserX, y: into.trunkY });
  }
  points.push({ x: into.at.x, y: into.trunkY }, into.at, rimPoint(end, into.at));
  return routeOf(points);
}

/** Where the line from a box's middle to a point leaves the box. */
function rimPoint(box: Box, towards: Point): Point {
  const { x, y } = centreOf(box);
  const [dx, dy] = [towards.x - x, towards.y - y];
  const reach = Math.min(
    dx === 0 ? Infinity : box.width / 2 / Math.abs(dx),
    dy === 0 ? Infinity : box.height / 2 / Math.abs(dy),
  );
  const share = Math.min(1, reach);
  return { x: x + dx * share, y: y + dy * share };
}

function boxOf(endpoint: FlightEndpoint, frame: Frame): Box | undefined {
  const box =
    (endpoint.component !== undefined
      ? frame.places.get(componentKey(endpoint.machine, endpoint.component))
      : undefined) ?? (endpoint.pod !== undefined ? frame.places.get(endpoint.pod) : undefined);
  if (box !== undefined) return box;
  const port = frame.ports.get(endpoint.machine)?.at;
  // If the component is not drawn, use the whole machine or its network port.
  const whole = frame.places.get(machineKey(endpoint.machine));
  if (endpoint.component !== undefined && whole !== undefined) return whole;
  return port === undefined ? undefined : { ...port, width: 0, height: 0 };
}
