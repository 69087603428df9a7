/**
 * containerd's default configuration, in the order in which release 2.1 prints it.
 *
 * Simplified (Nodes): `containerd config default` prints `SystemdCgroup = false` in every release.
 * The real release 2.1 leaves the line out.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { defaultSandboxImage, earlierContainerd } from './releases.ts';

/** The CRI plugin of containerd 1. containerd 2 moved most of its settings to the other two. */
export const criPlugin = 'io.containerd.grpc.v1.cri';
export const imagesPlugin = 'io.containerd.cri.v1.images';
export const runtimePlugin = 'io.containerd.cri.v1.runtime';

/** Builds a table from `key=JSON` words. A bare key has the empty string. */
const table = (words: string): JsonObject =>
  Object.fromEntries(
    words.split(/\s+/).map((word) => {
      const [key = '', value = '""'] = word.split(/=(.*)/);
      return [key, JSON.parse(value)];
    }),
  );

const withPrefix = (prefix: string, entries: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(entries).map(([key, value]) => [prefix + key, value]));

const decoder = (format: string): JsonObject => ({
  accepts: [`application/vnd.oci.image.layer.v1.${format}+encrypted`],
  returns: `application/vnd.oci.image.layer.v1.${format}`,
  path: 'ctd-decoder',
  args: ['--decryption-keys-path', '/etc/containerd/ocicrypt/keys'],
  env: ['OCICRYPT_KEYPROVIDER_CONFIG=/etc/containerd/ocicrypt/ocicrypt_keyprovider.conf'],
});

export function defaultConfig(release: string): JsonObject {
  const isEarlier = release === earlierContainerd;
  const plugins = { ...otherPlugins(), ...(isEarlier ? pluginsOf1(release) : pluginsOf2(release)) };
  const ids = Object.keys(plugins).sort();
  return {
    version: isEarlier ? 2 : 3,
    ...table(`root="/var/lib/containerd" state="/run/containerd" temp disabled_plugins=[]
      required_plugins=[] oom_score=0 imports=[]`),
    ...(isEarlier && table('plugin_dir proxy_plugins={}')),
    grpc: table(`address="/run/containerd/containerd.sock" tcp_address tcp_tls_ca tcp_tls_cert
      tcp_tls_key uid=0 gid=0 max_recv_message_size=16777216 max_send_message_size=16777216`),
    ttrpc: table('address uid=0 gid=0'),
    debug: table('address uid=0 gid=0 level format'),
    metrics: table('address grpc_histogram=false'),
    plugins: Object.fromEntries(ids.map((id) => [`io.containerd.${id}`, plugins[id]])),
    cgroup: table('path'),
    timeouts: withPrefix(
      'io.containerd.timeout.',
      table(`bolt.open="0s" ${isEarlier ? '' : 'cri.defercleanup="1m0s"'} metrics.shimstats="2s"
        shim.cleanup="5s" shim.load="5s" shim.shutdown="3s" task.state="2s"`),
    ),
    stream_processors: withPrefix('io.containerd.ocicrypt.decoder.v1.', {
      tar: decoder('tar'),
      'tar.gzip': decoder('tar+gzip'),
    }),
  };
}

/** The plugins whose settings both releases share. */
const otherPlugins = (): JsonObject => ({
  'gc.v1.scheduler': table(`pause_threshold=0.02 deletion_threshold=0 mutation_threshold=100
    schedule_delay="0s" startup_delay="100ms"`),
  'internal.v1.opt': table('path="/opt/containerd"'),
  'internal.v1.tracing': {},
  'service.v1.diff-service': table('default=["walking"] sync_fs=false'),
  'service.v1.tasks-service': table('blockio_config_file rdt_config_file'),
  'snapshotter.v1.blockfile': table(
    'root_path scratch_file fs_type mount_options=[] recreate_scratch=false',
  ),
  'snapshotter.v1.btrfs': table('root_path'),
  'snapshotter.v1.devmapper': table(`root_path pool_name base_image_size async_remove=false
    discard_blocks=false fs_type fs_options`),
  'snapshotter.v1.native': table('root_path'),
  'snapshotter.v1.overlayfs': table(
    'root_path upperdir_label=false sync_remove=false slow_chown=false mount_options=[]',
  ),
  'snapshotter.v1.zfs': table('root_path'),
  'tracing.processor.v1.otlp': {},
});

const nri = (isDisabled: boolean): JsonObject =>
  table(`disable=${isDisabled} socket_path="/var/run/nri/nri.sock" plugin_path="/opt/nri/plugins"
    plugin_config_path="/etc/nri/conf.d" plugin_registration_timeout="5s"
    plugin_request_timeout="2s" disable_connections=false`);

/** The settings of the server for `exec` and `attach`. */
export const streamingDefaults = (): JsonObject => ({
  ...table(`disable_tcp_service=true stream_server_address="127.0.0.1" stream_server_port="0"
    stream_idle_timeout="4h0m0s" enable_tls_streaming=false`),
  x509_key_pair_streaming: table('tls_cert_file tls_key_file'),
});

const containerDefaults = (isEnabled: boolean): JsonObject =>
  table(`enable_selinux=false selinux_category_range=1024 max_container_log_line_size=16384
    disable_apparmor=false restrict_oom_score_adj=false disable_proc_mount=false
    unset_seccomp_profile tolerate_missing_hugetlb_controller=true disable_hugetlb_controller=true
    device_ownership_from_security_context=false ignore_image_defined_volumes=false
    netns_mounts_under_state_dir=false enable_unprivileged_ports=${isEnabled}
    enable_unprivileged_icmp=${isEnabled} enable_cdi=${isEnabled}
    cdi_spec_dirs=["/etc/cdi","/var/run/cdi"] drain_exec_sync_io_timeout="0s"
    ignore_deprecation_warnings=[]`);

const ociRuntime = (type: string, more: string): JsonObject =>
  table(`runtime_type="${type}" runtime_path pod_annotations=[] container_annotations=[]
    privileged_without_host_devices=false privileged_without_host_devices_all_devices_allowed=false
    base_runtime_spec cni_conf_dir cni_max_conf_num=0 snapshotter ${more}`);

const runcOptions = (): JsonObject =>
  table(`BinaryName CriuImagePath CriuWorkPath IoGid=0 IoUid=0 NoNewKeyring=false Root ShimCgroup
    SystemdCgroup=false`);

const runtimeChoice = (): JsonObject =>
  table(`default_runtime_name="runc" ignore_blockio_not_enabled_errors=false
    ignore_rdt_not_enabled_errors=false`);

const snapshotting = (): JsonObject =>
  table('snapshotter="overlayfs" disable_snapshot_annotations=true discard_unpacked_layers=false');

const pulling = (): JsonObject =>
  table(`max_concurrent_downloads=3 image_pull_progress_timeout="5m0s"
    image_pull_with_sync_fs=false stats_collect_period=10`);

const cni = (): JsonObject =>
  table(`conf_dir="/etc/cni/net.d" max_conf_num=1 setup_serially=false conf_template ip_pref
    use_internal_loopback=false`);

const pluginsOf2 = (release: string): JsonObject => ({
  'cri.v1.images': {
    ...snapshotting(),
    ...pulling(),
    ...table('concurrent_layer_fetch_buffer=0 use_local_image_pull=false'),
    pinned_images: { sandbox: defaultSandboxImage(release) },
    registry: table('config_path'),
    image_decryption: table('key_model="node"'),
  },
  'cri.v1.runtime': {
    ...containerDefaults(true),
    containerd: {
      ...runtimeChoice(),
      runtimes: {
        runc: {
          ...ociRuntime(
            'io.containerd.runc.v2',
            'cgroup_writable=false sandboxer="podsandbox" io_type',
          ),
          options: runcOptions(),
        },
      },
    },
    cni: { ...table('bin_dir bin_dirs=["/opt/cni/bin"]'), ...cni() },
  },
  'differ.v1.erofs': table('mkfs_options=[]'),
  'grpc.v1.cri': streamingDefaults(),
  'image-verifier.v1.bindir': table(
    'bin_dir="/opt/containerd/image-verifier/bin" max_verifiers=10 per_verifier_timeout="10s"',
  ),
  'metadata.v1.bolt': table('content_sharing_policy="shared" no_sync=false'),
  'monitor.container.v1.restart': table('interval="10s"'),
  'monitor.task.v1.cgroups': table('no_prometheus=false'),
  'nri.v1.nri': nri(false),
  'runtime.v2.task': table('platforms=["linux/amd64"]'),
  'shim.v1.manager': table('env=[]'),
  'snapshotter.v1.erofs': table('root_path ovl_mount_options=[] enable_fsverity=false'),
  'transfer.v1.local': table(`max_concurrent_downloads=3 concurrent_layer_fetch_buffer=0
    max_concurrent_uploaded_layers=3 check_platform_supported=false config_path`),
});

function pluginsOf1(release: string): JsonObject {
  const unused = ociRuntime('', 'runtime_engine runtime_root sandbox_mode options={}');
  return {
    'grpc.v1.cri': {
      ...containerDefaults(false),
      ...pulling(),
      ...streamingDefaults(),
      ...table('disable_cgroup=false systemd_cgroup=false'),
      sandbox_image: defaultSandboxImage(release),
      cni: { bin_dir: '/opt/cni/bin', ...cni() },
      containerd: {
        ...runtimeChoice(),
        ...snapshotting(),
        no_pivot: false,
        default_runtime: unused,
        untrusted_workload_runtime: unused,
        runtimes: {
          runc: {
            ...ociRuntime(
              'io.containerd.runc.v2',
              'runtime_engine runtime_root sandbox_mode="podsandbox"',
            ),
            options: { ...runcOptions(), ...table('CriuPath NoPivotRoot=false') },
          },
        },
      },
      image_decryption: table('key_model="node"'),
      registry: table('config_path auths={} configs={} headers={} mirrors={}'),
    },
    'internal.v1.restart': table('interval="10s"'),
    'metadata.v1.bolt': table('content_sharing_policy="shared"'),
    'monitor.v1.cgroups': table('no_prometheus=false'),
    'nri.v1.nri': nri(true),
    'runtime.v1.linux': table(
      'no_shim=false runtime="runc" runtime_root shim="containerd-shim" shim_debug=false',
    ),
    'runtime.v2.task': table('platforms=["linux/amd64"] sched_core=false'),
    'snapshotter.v1.aufs': table('root_path'),
    'transfer.v1.local': {
      ...table('config_path max_concurrent_downloads=3 max_concurrent_uploaded_layers=3'),
      unpack_config: [table('differ platform="linux/amd64" snapshotter="overlayfs"')],
    },
  };
}
