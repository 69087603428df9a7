/** The ways that messages take: out of a machine by its cable, along the trunk, into the other. */
import type { Flight, FlightEndpoint } from '../worker/protocol.ts';
import type { FlightGlyph, Frame } from './frame.ts';
import { componentKey, machineKey, memberKey } from './frame.ts';
import type { Box, Point, Route } from './geometry.ts';
import { centreOf, routeOf } from './geometry.ts';

/** Routes between places, kept while the frame stands: hundreds of messages take the same few. */
export function flightPlanner(): (flights: readonly Flight[], frame: Frame) => FlightGlyph[] {
  let last: Frame | undefined;
  let routes = new Map<string, Route | undefined>();
  return (flights, frame) => {
    if (frame !== last) routes = new Map();
    last = frame;
    const glyphs: FlightGlyph[] = [];
    for (const flight of flights) {
      const way = `${nameOf(flight.from)} ${nameOf(flight.to)}`;
      if (!routes.has(way)) routes.set(way, plan(flight, frame));
      const route = routes.get(way);
      if (route !== undefined) glyphs.push({ flight, route });
    }
    return glyphs;
  };
}

const nameOf = ({ machine, component = '', pod = '' }: FlightEndpoint): string =>
  `${machine}/${component}/${pod}`;

function plan({ from, to }: Flight, frame: Frame): Route | undefined {
  // Where etcd's members stand in a ring, they talk there.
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

function boxOf(place: FlightEndpoint, frame: Frame): Box | undefined {
  const box =
    (place.component !== undefined
      ? frame.places.get(componentKey(place.machine, place.component))
      : undefined) ?? (place.pod !== undefined ? frame.places.get(place.pod) : undefined);
  if (box !== undefined) return box;
  const port = frame.ports.get(place.machine)?.at;
  // No component of that name is drawn: the message comes from the machine as a whole, or its plug.
  const whole = frame.places.get(machineKey(place.machine));
  if (place.component !== undefined && whole !== undefined) return whole;
  return port === undefined ? undefined : { ...port, width: 0, height: 0 };
}
