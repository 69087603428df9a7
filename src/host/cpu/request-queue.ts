/** The requests that a container's server has received, and that wait for their CPU time. */
import type { ContainerCpu, ResourceOwner } from './cgroup.ts';

interface Request {
  readonly connection: ResourceOwner;
  readonly workMs: number;
  readonly deliver: () => void;
  /** The callbacks that wait for it and for all earlier requests. */
  readonly followers: (() => void)[];
}

export class RequestQueue {
  private readonly cpu: ContainerCpu;
  private readonly workers: number;
  /** Oldest first. The workers have the first ones. */
  private readonly requests: Request[] = [];

  constructor(cpu: ContainerCpu, workers: number) {
    this.cpu = cpu;
    this.workers = workers;
  }

  /** Calls `deliver` when the request's work is done. */
  add(connection: ResourceOwner, workMs: number, deliver: () => void): void {
    const request = { connection, workMs, deliver, followers: [] };
    if (this.requests.push(request) <= this.workers) this.begin(request);
  }

  /** Skips the remaining work for a connection that has ended. The server still gets its data. */
  flush(connection: ResourceOwner): void {
    for (const request of this.requests.filter((one) => one.connection === connection))
      this.finish(request);
  }

  /** Calls back once the requests that are there now have been delivered. */
  afterCurrent(callback: () => void): void {
    const last = this.requests.at(-1);
    if (last === undefined) callback();
    else last.followers.push(callback);
  }

  private begin(request: Request): void {
    this.cpu.run(request, request.workMs, () => this.finish(request));
  }

  private finish(request: Request): void {
    const { requests, workers } = this;
    const index = requests.indexOf(request);
    // Delivering an earlier request may have closed the connection.
    if (index < 0) return;
    requests.splice(index, 1);
    this.cpu.release(request);
    const next = index < workers ? requests[workers - 1] : undefined;
    if (next !== undefined) this.begin(next);
    if (index > 0) requests[index - 1]?.followers.push(...request.followers.splice(0));
    request.deliver();
    for (const follower of request.followers) follower();
  }
}
