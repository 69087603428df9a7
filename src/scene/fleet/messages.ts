/** The texts for hollow nodes, and the summaries that are built from them. */
import { type Counts, NODE_PROBLEMS, type NodeProblem, type PodState } from './census.ts';

/** Counts are passed as formatted text. */
export interface FleetMessages {
  readonly hollowNode: string;
  readonly poweredOff: string;
  readonly hollowNodes: (count: string) => string;
  readonly allReady: string;
  readonly nodesThatAre: Readonly<Record<NodeProblem, (count: string) => string>>;
  readonly podsThatAre: Readonly<Record<PodState, (count: string) => string>>;
  /** A short form of `podsThatAre.ready`. */
  readonly readyPods: (count: string) => string;
  /** The explanation of the squares, longest first. */
  readonly legend: (podsWhenFull: number) => readonly string[];
}

/** Formats a count as `1,000`, in both languages. */
export const formatCount = (count: number): string => `${count}`.replace(/\B(?=(\d{3})+$)/g, ',');

/** Returns texts such as `300 NotReady`. Empty if all nodes are healthy. */
export const nodeProblemTexts = ({ problems }: Counts, messages: FleetMessages): string[] =>
  NODE_PROBLEMS.filter((problem) => problems[problem] > 0).map((problem) =>
    messages.nodesThatAre[problem](formatCount(problems[problem])),
  );

/** The states of Pods that are not Ready, worst first. */
export const UNREADY_STATES = [
  'failing',
  'unknown',
  'terminating',
  'starting',
  'completed',
] as const;

/** Returns texts such as `20 Pods starting`. Empty if all Pods are Ready. */
export const unreadyPodTexts = ({ pods }: Counts, messages: FleetMessages): string[] =>
  UNREADY_STATES.filter((state) => pods[state] > 0).map((state) =>
    messages.podsThatAre[state](formatCount(pods[state])),
  );
