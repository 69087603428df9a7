/** The part of a kubelet's /stats/summary that metrics-server reads before v0.6. */

export interface UsageStats {
  readonly cpu: { readonly time: string; readonly usageCoreNanoSeconds: number };
  readonly memory: { readonly time: string; readonly workingSetBytes: number };
}

export interface StatsSummary {
  readonly node: UsageStats;
  readonly pods: readonly {
    readonly podRef: { readonly name: string; readonly namespace: string };
    readonly containers: readonly (UsageStats & { readonly name: string })[];
  }[];
}
