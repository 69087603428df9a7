/** Adds and deletes routes with the kernel's checks, for `ip route` and `route`. */
import { isInCidr } from '../../../host/net/address.ts';
import type { Route } from '../../../host/net/device.ts';
import type { Namespace } from '../../../host/net/namespace.ts';

/** A route as a command gives it. The kernel finds a missing device from the gateway. */
export interface RouteRequest {
  readonly destination: string;
  readonly via?: string | undefined;
  readonly device?: string | undefined;
  readonly source?: string | undefined;
  readonly isOnLink?: boolean;
}

export type RouteProblem =
  | 'File exists'
  | 'No such process'
  | 'No such device'
  | 'Network is down'
  | 'Network is unreachable'
  | 'Invalid argument';

/** The routes of the devices that are up. */
export const activeRoutes = (net: Namespace): Route[] =>
  net.routes.filter(({ device }) => net.devices.get(device)?.isUp);

export function addRoute(
  net: Namespace,
  { destination, via, device: given, source, isOnLink = false }: RouteRequest,
  isReplacing: boolean,
): RouteProblem | undefined {
  const toGateway = activeRoutes(net).find(
    (route) =>
      route.via === undefined &&
      route.device === (given ?? route.device) &&
      isInCidr(via ?? '', route.destination),
  );
  if (via !== undefined && toGateway === undefined && !isOnLink) return 'Network is unreachable';
  const device = net.devices.get(given ?? toGateway?.device ?? '');
  if (device === undefined) return 'No such device';
  if (!device.isUp) return 'Network is down';
  if (source !== undefined && !net.isLocal(source)) return 'Invalid argument';
  if (!isReplacing && activeRoutes(net).some((route) => route.destination === destination))
    return 'File exists';
  net.removeRoute(destination);
  net.addRoute({
    destination,
    device: device.name,
    isOnLink,
    ...(via === undefined ? {} : { via }),
    ...(source === undefined ? {} : { source }),
  });
  return undefined;
}

/** Returns the routes that have all the given properties. */
export const findRoutes = (net: Namespace, wanted: Partial<RouteRequest>): Route[] =>
  activeRoutes(net).filter((route) =>
    (['destination', 'via', 'device', 'source'] as const).every(
      (key) => wanted[key] === undefined || route[key] === wanted[key],
    ),
  );

export function deleteRoute(net: Namespace, request: RouteRequest): RouteProblem | undefined {
  const [route] = findRoutes(net, request);
  if (route === undefined) return 'No such process';
  net.removeRoute(route.destination, route.device);
  return undefined;
}
