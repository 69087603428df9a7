/** The options of the real commands, from their `--help` and manual pages on Debian 12, with a few of later releases. */

export interface RealCommand {
  /** All options, with their dashes. */
  readonly options: readonly string[];
  /** Whether BusyBox has the command, and the options that only its version has. */
  readonly isApplet: boolean;
  readonly busyboxOptions: readonly string[];
  /** The exit code for an invalid option. */
  readonly status: number;
  /** The text after such an error: a pointer to `--help`, the usage, or nothing. */
  readonly hint: 'try' | 'usage' | 'none';
}

/** Returns the description of a real command, or undefined if its options are not listed. */
export function realCommand(name: string): RealCommand | undefined {
  const entry = table
    .split(/\n(?! )/)
    .find((text) => text.slice(0, text.indexOf(':')).split(',').includes(name));
  if (entry === undefined) return undefined;
  const words = entry.trim().split(/\s+/).slice(1);
  const field = (key: string) =>
    words.find((word) => word.startsWith(`${key}=`))?.slice(key.length + 1);
  const letters = (key: string) => [...(field(key) ?? '')].map((letter) => `-${letter}`);
  const long = words.filter((word) => !word.includes('=')).map((word) => `--${word}`);
  return {
    options: [...letters('letters'), ...long],
    isApplet: field('busybox') !== undefined,
    busyboxOptions: letters('busybox'),
    status: Number(field('status') ?? 1),
    hint: (field('hint') ?? 'try') as RealCommand['hint'],
  };
}

/** Each entry has the command's names, its fields, and its long options. */
const table = `
aa-status,apparmor_status: hint=usage letters=hv complaining enabled enforced json kill pretty-json
  process-mixed profiled special-unconfined verbose
apk: hint=none letters=UVXadfhilpqrstuv allow-untrusted arch available cache-dir cache-max-age
  clean-protected force force-binary-stdout force-broken-world force-missing-repositories
  force-no-chroot force-non-repository force-old-apk force-overwrite force-refresh ignore initdb
  initramfs-diskless-boot interactive keys-dir latest no-cache no-check-certificate no-chown
  no-commit-hooks no-interactive no-network no-progress no-scripts no-self-upgrade
  overlay-from-stdin preserve-env print-arch progress progress-fd prune purge quiet rdepends
  repositories-file repository root self-upgrade-only simulate timeout update update-cache upgrade
  verbose version virtual wait
apparmor_parser: hint=none letters=BCDIKLMNOQRSTVWXabdfhjkmnopqrv Complain Include Optimize Werror
  abort-on-error add base binary cache-loc config-file debug debug-cache dump features-file jobs
  kernel-features match-string max-jobs names namespace ofile override-policy-abi policy-features
  preprocess print-cache-dir print-config purge-cache quiet readimpliesX remove replace show-cache
  skip-bad-cache skip-bad-cache-rebuild skip-cache skip-kernel-load skip-read-cache stdout
  subdomainfs verbose version warn write-cache
apt,apt-get: status=100 letters=PVabcdfhmoqstuvy all-versions allow-change-held-packages
  allow-downgrades allow-insecure-repositories allow-releaseinfo-change allow-remove-essential
  allow-unauthenticated arch-only assume-no assume-yes auto-remove autoremove build build-profiles
  compile config-file default-release diff-only download-only dry-run dsc-only error-on fix-broken
  fix-missing force-yes full host-architecture ignore-hold ignore-missing indep-only
  install-recommends install-suggests installed just-print list-cleanup manual-installed mark-auto
  names-only no-act no-download no-install-recommends no-install-suggests no-list-cleanup no-remove
  no-show-upgraded no-upgrade only-source only-upgrade option print-uris purge quiet recon reinstall
  show-progress show-upgraded simulate tar-only target-release trivial-only upgradable upgradeable
  verbose-versions version with-new-pkgs with-source yes
apt-cache: status=100 letters=acfghimnopqsv all-names all-versions config-file full generate
  implicit important installed names-only no-all-versions no-breaks no-conflicts no-depends
  no-enhances no-generate no-pre-depends no-recommends no-replaces no-suggests option pkg-cache
  quiet recurse src-cache version
apt-mark: status=100 letters=cfhoqsv config-file dry-run file option quiet simulate version
arch: busybox= version
awk: status=2 busybox=e letters=FWfv
base64: busybox= letters=diw decode ignore-garbage version wrap
basename: busybox= letters=asz multiple suffix version zero
bc: hint=usage busybox= letters=hilqsvw interactive mathlib quiet standard version warn
cat: busybox= letters=AETbenstuv number number-nonblank show-all show-ends show-nonprinting
  show-tabs squeeze-blank version
chgrp: busybox= letters=HLPRcfhv changes dereference no-dereference no-preserve-root preserve-root
  quiet recursive reference silent verbose version
chmod: busybox= letters=Rcfv changes no-preserve-root preserve-root quiet recursive reference silent
  verbose version
chown: busybox= letters=HLPRcfhv changes dereference from no-dereference no-preserve-root
  preserve-root quiet recursive reference silent verbose version
chroot: status=125 busybox= groups skip-chdir userspec version
cksum: busybox= letters=aclwz algorithm base64 check debug ignore-missing length quiet raw status
  strict tag untagged version warn zero
clear: hint=usage busybox= letters=TVx
cmp: status=2 busybox= letters=bilnsv bytes ignore-initial print-bytes quiet silent verbose version
column: letters=EHJLNORTVWcdehilnoprstx fillrows json keep-empty-lines output-separator output-width
  separator table table-columns table-columns-limit table-header-repeat table-hide table-name
  table-noextreme table-noheadings table-order table-right table-truncate table-wrap tree tree-id
  tree-parent version
comm: busybox= letters=123z check-order nocheck-order output-delimiter total version zero-terminated
cp: busybox= letters=HLPRSTZabdfilnprstuvx archive attributes-only backup context copy-contents
  debug dereference force interactive link no-clobber no-dereference no-preserve no-target-directory
  one-file-system parents preserve recursive reflink remove-destination sparse
  strip-trailing-slashes suffix symbolic-link target-directory update verbose version
curl: status=2 letters=#012346:ABCDEFGHIJKLMNOPQRSTUVXYZabcdefghijklmnopqrstuvwxyz
  abstract-unix-socket alt-svc anyauth append aws-sigv4 basic cacert capath cert cert-status
  cert-type ciphers compressed compressed-ssh config connect-timeout connect-to continue-at cookie
  cookie-jar create-dirs create-file-mode crlf crlfile curves data data-ascii data-binary data-raw
  data-urlencode delegation digest disable disable-eprt disable-epsv disallow-username-in-url
  dns-interface dns-ipv4-addr dns-ipv6-addr dns-servers doh-cert-status doh-insecure doh-url
  dump-header egd-file engine etag-compare etag-save expect100-timeout fail fail-early
  fail-with-body false-start form form-escape form-string ftp-account ftp-alternative-to-user
  ftp-create-dirs ftp-method ftp-pasv ftp-port ftp-pret ftp-skip-pasv-ip ftp-ssl-ccc
  ftp-ssl-ccc-mode ftp-ssl-control get globoff happy-eyeballs-timeout-ms haproxy-protocol head
  header hostpubmd5 hostpubsha256 hsts http0.9 http1.0 http1.1 http2 http2-prior-knowledge http3
  http3-only ignore-content-length include insecure interface ipv4 ipv6 json junk-session-cookies
  keepalive-time key key-type krb libcurl limit-rate list-only local-port location location-trusted
  login-options mail-auth mail-from mail-rcpt mail-rcpt-allowfails manual max-filesize max-redirs
  max-time metalink negotiate netrc netrc-file netrc-optional next no-alpn no-buffer no-clobber
  no-keepalive no-npn no-progress-meter no-sessionid noproxy ntlm ntlm-wb oauth2-bearer output
  output-dir parallel parallel-immediate parallel-max pass path-as-is pinnedpubkey post301 post302
  post303 preproxy progress-bar proto proto-default proto-redir proxy proxy-anyauth proxy-basic
  proxy-cacert proxy-capath proxy-cert proxy-cert-type proxy-ciphers proxy-crlfile proxy-digest
  proxy-header proxy-insecure proxy-key proxy-key-type proxy-negotiate proxy-ntlm proxy-pass
  proxy-pinnedpubkey proxy-service-name proxy-ssl-allow-beast proxy-ssl-auto-client-cert
  proxy-tls13-ciphers proxy-tlsauthtype proxy-tlspassword proxy-tlsuser proxy-tlsv1 proxy-user
  proxy1.0 proxytunnel pubkey quote random-file range rate raw referer remote-header-name
  remote-name remote-name-all remote-time remove-on-error request request-target resolve retry
  retry-all-errors retry-connrefused retry-delay retry-max-time sasl-authzid sasl-ir service-name
  show-error silent socks4 socks4a socks5 socks5-basic socks5-gssapi socks5-gssapi-nec
  socks5-gssapi-service socks5-hostname speed-limit speed-time ssl ssl-allow-beast
  ssl-auto-client-cert ssl-no-revoke ssl-reqd ssl-revoke-best-effort sslv2 sslv3 stderr
  styled-output suppress-connect-headers tcp-fastopen tcp-nodelay telnet-option tftp-blksize
  tftp-no-options time-cond tls-max tls13-ciphers tlsauthtype tlspassword tlsuser tlsv1 tlsv1.0
  tlsv1.1 tlsv1.2 tlsv1.3 tr-encoding trace trace-ascii trace-time unix-socket upload-file url
  url-query use-ascii user user-agent verbose version write-out xattr
cut: busybox=DFO letters=bcdfnsz bytes characters complement delimiter fields only-delimited
  output-delimiter version zero-terminated
date: busybox=D letters=IRdfrsu date debug file iso-8601 reference resolution rfc-3339 rfc-email set
  universal utc version
dd: busybox= version
df: busybox=m letters=BHPTahikltvx all block-size exclude-type human-readable inodes local no-sync
  output portability print-type si sync total type version
diff: status=2 busybox=L letters=BCDEFINSTUWXZabcdeilnpqrstuvwxy GTYPE-group-format
  LTYPE-line-format brief color context ed exclude exclude-from expand-tabs from-file horizon-lines
  ifdef ignore-all-space ignore-blank-lines ignore-case ignore-file-name-case ignore-matching-lines
  ignore-space-change ignore-tab-expansion ignore-trailing-space initial-tab label left-column
  line-format minimal new-file no-dereference no-ignore-file-name-case normal paginate palette rcs
  recursive report-identical-files show-c-function show-function-line side-by-side speed-large-files
  starting-file strip-trailing-cr suppress-blank-empty suppress-common-lines tabsize text to-file
  unidirectional-new-file unified version width
dig: letters=46bcfhkmpqrtuvxy
dirname: busybox= letters=z version zero
dmesg: busybox= letters=CDEFHJLPSTVWcdefhklnprstuwx buffer-size clear color console-level console-off
  console-on ctime decode facility file follow follow-new force-prefix human json kernel level noescape
  nopager notime raw read-clear reltime show-delta since syslog time-format until userspace version
dnf,yum,yum-config-manager: status=2 letters=46CRbcdehqvxy add-repo advisories advisory all
  allowerasing assumeno assumeyes autoremove available best bugfix bz bzs cacheonly changelogs color
  comment config cve cves debuglevel debugsolver destdir disable disabled disableexcludepkgs
  disableexcludes disableplugin disablerepo downloaddir downloadonly dump dump-variables duplicated
  duplicates enable enabled enableplugin enablerepo enhancement errorlevel exclude excludepkgs
  extras forcearch help-cmd installed installroot newpackage noautoremove nobest nodocs nogpgcheck
  noplugins obsoletes oldinstallonly quiet randomwait recent refresh releasever repo repofrompath
  repoid rpmverbosity save sec-severity secseverity security set-disabled set-enabled setopt
  showduplicates skip-broken timer updates upgrades verbose version
dpkg: status=2 letters=?ABCDEGLOPSVXfilprsx abort-after add-architecture admindir assert assert-help
  audit auto-deconfigure clear-avail clear-selections compare-versions configure ctrl-tarfile debug
  dry-run extract field force force-help forget-old-unavail fsys-tarfile get-selections
  ignore-depends install instdir list listfiles log merge-avail no-act no-debsig no-force no-pager
  path-exclude path-include post-invoke pre-invoke predep-package print-architecture print-avail
  print-foreign-architectures purge record-avail refuse refuse-downgrade remove remove-architecture
  robot root search selected-only set-selections simulate skip-same-version status status-fd
  status-logger triggers-only unpack update-avail validate verify verify-format version vextract
  yet-to-unpack
du: busybox= letters=0BDHLPSXabcdhklmstx all apparent-size block-size bytes count-links dereference
  dereference-args exclude exclude-from files0-from human-readable inodes max-depth no-dereference
  null one-file-system separate-dirs si summarize threshold time time-style total version
env: status=125 busybox= letters=0CSiuv block-signal chdir debug default-signal ignore-environment
  ignore-signal list-signal-handling null split-string unset version
envsubst: letters=Vhv variables version
expand: busybox= letters=it initial tabs version
fallocate: busybox= letters=Vcdhilnopvxz collapse-range dig-holes insert-range keep-size length
  offset posix punch-hole verbose version zero-range
fold: busybox= letters=bsw bytes spaces version width
free: hint=usage busybox= letters=Vbcghklmstvw bytes committed count gibi giga human kibi kilo lohi
  mebi mega pebi peta seconds si tebi tera total version wide
getent: status=64 letters=?AVis no-addrconfig no-idn service usage version
gpg: status=2 hint=none letters=FKNRabcdefhiknoqrstuvz Configuration ImportExport Input Keylist
  Monitor Output Security agent-program allow-freeform-uid allow-multiple-messages
  allow-multisig-verification allow-non-selfsigned-uid allow-secret-key-import
  allow-weak-digest-algos allow-weak-key-signatures always-trust armor armour ask-cert-expire
  ask-cert-level ask-sig-expire attribute-fd attribute-file auto-check-trustdb auto-key-import
  auto-key-locate auto-key-retrieve batch bzip2-compress-level bzip2-decompress-lowmem card-edit
  card-status cert-digest-algo cert-notation cert-policy-url change-passphrase change-pin charset
  check-sig check-signatures check-sigs check-trustdb cipher-algo clear-sign clearsign command-fd
  command-file comment completes-needed compliance compress-algo compress-keys compress-level
  compress-sigs compression-algo ctapi-driver dearmor dearmour debug decrypt decrypt-files
  default-cert-check-level default-cert-expire default-cert-level default-comment default-key
  default-keyserver-url default-new-key-algo default-preference-list default-recipient
  default-recipient-self default-sig-expire delete-keys delete-secret-and-public-keys
  delete-secret-keys desig-revoke detach-sign digest-algo dirmngr-program disable-ccid
  disable-cipher-algo disable-dirmngr disable-dsa2 disable-large-rsa disable-mdc disable-pubkey-algo
  disable-signer-uid display display-charset dry-run dump-option-table dump-options edit-card
  edit-key emit-version enable-dsa2 enable-large-rsa enable-progress-filter enable-special-filenames
  enarmor enarmour encrypt encrypt-files encrypt-to encrypt-to-default-key escape-from-lines
  exec-path exit-on-status-write-error expert export export-filter export-options export-ownertrust
  export-secret-keys export-secret-subkeys export-ssh-key faked-system-time fast-import
  fast-list-mode fetch-keys fingerprint fix-trustdb fixed-list-mode for-your-eyes-only
  forbid-gen-key force-mdc force-ownertrust force-sign-key force-v3-sigs force-v4-certs full-gen-key
  full-generate-key gen-key gen-prime gen-random gen-revoke generate-designated-revocation
  generate-key generate-revocation gnupg gpg-agent-info gpgconf-list gpgconf-test group
  hidden-encrypt-to hidden-recipient hidden-recipient-file homedir honor-http-proxy ignore-crc-error
  ignore-mdc-error ignore-time-conflict ignore-valid-from import import-filter import-options
  import-ownertrust include-key-block input-size-hint interactive key-edit key-origin keyid-format
  keyring keyserver keyserver-options known-notation lc-ctype lc-messages legacy-list-mode
  limit-card-insert-tries list-config list-gcrypt-config list-key list-keys list-only list-options
  list-packets list-public-keys list-secret-keys list-sig list-signatures list-sigs list-trustdb
  local-user locate-external-keys locate-keys lock-multiple lock-never lock-once log-file logger-fd
  logger-file lsign-key mangle-dos-filenames marginals-needed max-cert-depth max-output merge-only
  mimemode min-cert-level min-rsa-length multifile no no-allow-freeform-uid
  no-allow-multiple-messages no-allow-non-selfsigned-uid no-armor no-armour no-ask-cert-expire
  no-ask-cert-level no-ask-sig-expire no-auto-check-trustdb no-auto-key-import no-auto-key-locate
  no-auto-key-retrieve no-autostart no-batch no-comments no-default-keyring no-default-recipient
  no-disable-mdc no-emit-version no-encrypt-to no-escape-from-lines no-expensive-trust-checks
  no-expert no-for-your-eyes-only no-force-mdc no-force-v3-sigs no-force-v4-certs no-greeting
  no-groups no-include-key-block no-keyring no-literal no-mangle-dos-filenames no-mdc-warning
  no-options no-permission-warning no-pgp2 no-pgp6 no-pgp7 no-pgp8 no-random-seed-file
  no-require-backsigs no-require-cross-certification no-require-secmem no-rfc2440-text
  no-secmem-warning no-show-notation no-show-photos no-show-policy-url no-sig-cache no-sk-comments
  no-skip-hidden-recipients no-symkey-cache no-textmode no-throw-keyids no-tty no-use-agent
  no-use-embedded-filename no-utf8-strings no-verbose no-version not-dash-escaped only-sign-text-ids
  openpgp options output override-compliance-check override-session-key override-session-key-fd
  passphrase passphrase-fd passphrase-file passphrase-repeat passwd pcsc-driver
  personal-cipher-preferences personal-cipher-prefs personal-compress-preferences
  personal-compress-prefs personal-digest-preferences personal-digest-prefs pgp6 pgp7 pgp8
  photo-viewer pinentry-mode preserve-permissions primary-keyring print-dane-records print-md
  print-mds print-pka-records quick-add-key quick-add-uid quick-addkey quick-adduid quick-gen-key
  quick-generate-key quick-lsign-key quick-revoke-sig quick-revoke-uid quick-revuid quick-set-expire
  quick-set-primary-uid quick-sign-key quiet reader-port rebuild-keydb-caches receive-keys recipient
  recipient-file recv-keys refresh-keys remote-user request-origin require-backsigs
  require-compliance require-cross-certification require-secmem rfc2440 rfc2440-text rfc4880
  rfc4880bis s2k-cipher-algo s2k-count s2k-digest-algo s2k-mode search-keys secret-keyring send-keys
  sender server set-filename set-filesize set-notation set-policy-url show-key show-keyring
  show-keys show-notation show-photos show-policy-url show-session-key sig-keyserver-url
  sig-notation sig-policy-url sign sign-key sign-with sk-comments skip-hidden-recipients skip-verify
  status-fd status-file store symmetric temp-directory textmode throw-keyids tofu-db-format
  tofu-default-policy tofu-policy trust-model trustdb-name trusted-key try-all-secrets
  try-secret-key ttyname ttytype ungroup unwrap update-trustdb use-agent use-embedded-filename
  use-only-openpgp-card user utf8-strings verbose verify verify-files verify-options version
  warranty weak-digest with-colons with-fingerprint with-icao-spelling with-key-data with-key-origin
  with-keygrip with-secret with-sig-check with-sig-list with-subkey-fingerprint
  with-subkey-fingerprints with-tofu-info with-wkd-hash xauthority yes
grep,egrep,fgrep: status=2 busybox= letters=ABCDEFGHILPRTUVZabcdefhilmnoqrsvwxyz after-context
  basic-regexp before-context binary binary-files byte-offset color colour context count
  dereference-recursive devices directories exclude exclude-dir exclude-from extended-regexp file
  files-with-matches files-without-match fixed-strings group-separator ignore-case include
  initial-tab invert-match label line-buffered line-number line-regexp max-count no-filename
  no-group-separator no-ignore-case no-messages null null-data only-matching perl-regexp quiet
  recursive regexp silent text version with-filename word-regexp
groupadd: status=2 hint=usage letters=KPRUfghopr force gid key non-unique password prefix root
  system users
groupdel: status=2 hint=usage letters=PRfh force prefix root
groups: busybox= version
grubby: hint=none letters=bch add-kernel args bad-image-okay bls-directory config-file copy-default
  default-index default-kernel default-title env extra-initrd grub2 info initrd make-default
  no-etc-grub-update remove-args remove-kernel set-default set-default-index title update-kernel
  zipl
gzip,gunzip,zcat: busybox= letters=123456789LNSVacdfhklnqrtv best decompress fast force keep license
  list name no-name quiet recursive rsyncable stdout suffix synchronous test verbose version
head: busybox= letters=cnqvz bytes lines quiet silent verbose version zero-terminated
hexdump: busybox= letters=CLVbcdefhnosvx canonical color format format-file length no-squeezing
  one-byte-char one-byte-octal skip two-bytes-decimal two-bytes-hex two-bytes-octal version
host: letters=46ACNRTUVWacdlmprstvw
hostname: status=255 hint=usage busybox= letters=AFIVabdfhisy alias all-fqdns all-ip-addresses boot
  domain file fqdn ip-address long nis short yp
hostnamectl: hint=none letters=HMh host json machine no-ask-password pretty static transient version
httpd: hint=usage busybox= letters=cdefhimpruv
id: busybox= letters=GZagnruz context group groups name real user version zero
install: busybox= letters=CDSTZbcdgmopstv backup compare context debug directory group mode
  no-target-directory owner preserve-context preserve-timestamps strip strip-program suffix
  target-directory verbose version
ipmitool: hint=usage letters=ABCEHIKLNOPRSTUVYabcdefghklmopstvyz
join: letters=12aeijotvz check-order header ignore-case nocheck-order version zero-terminated
journalctl: hint=none letters=DFMNSUabcefghkmnopqrtux after-cursor all boot case-sensitive catalog
  cursor cursor-file directory disk-usage dmesg dump-catalog facility field fields file flush follow
  force grep header identifier image image-policy interval lines list-boots list-catalog machine
  merge namespace no-full no-hostname no-pager no-tail output output-fields pager-end priority quiet
  relinquish-var reverse root rotate setup-keys show-cursor since smart-relinquish-var sync system
  truncate-newline unit until update-catalog user user-unit utc vacuum-files vacuum-size vacuum-time
  verify verify-key version
jq: status=2 letters=CLMRSacefhjnrs arg argfile argjson args ascii-output color-output
  compact-output exit-status from-file indent join-output jsonargs monochrome-output null-input
  raw-input raw-output rawfile run-tests seq slurp slurpfile sort-keys stream tab unbuffered version
killall: hint=usage busybox=GS letters=IVZegilnoqrsuvwy context exact ignore-case interactive list
  ns older-than process-group quiet regexp signal user verbose version wait younger-than
less,pager: hint=none busybox= letters=#?ABDEFGIJKLMNOPQRSTUVWXabcdefghijkmnopqrstuwxyz HILITE-SEARCH
  HILITE-UNREAD IGNORE-CASE LINE-NUMBERS LOG-FILE LONG-PROMPT QUIET QUIT-AT-EOF RAW-CONTROL-CHARS
  SEARCH-SKIP-SCREEN SILENT UNDERLINE-SPECIAL auto-buffers buffers chop-long-lines clear-screen
  color dumb file-size follow-name force hilite-search hilite-unread ignore-case incsearch
  jump-target lesskey-file line-num-width line-numbers log-file long-prompt max-back-scroll
  max-forw-scroll mouse no-histdups no-init no-keypad no-lessopen pattern prompt quiet quit-at-eof
  quit-if-one-screen quit-on-intr quotes raw-control-chars rscroll save-marks search-skip-screen
  shift silent squeeze-blank-lines status-col-width status-column tabs tag tag-file tilde
  underline-special use-backslash use-color version wheel-lines window
ln: busybox= letters=FLPSTbdfinrstv backup directory force interactive logical no-dereference
  no-target-directory physical relative suffix symbolic target-directory verbose version
losetup: busybox= letters=DJLOPVabcdfhjlnorv all associated detach detach-all direct-io find json
  list noheadings nooverlap offset output output-all partscan raw read-only sector-size set-capacity
  show sizelimit verbose version
ls: status=2 busybox= letters=1ABCDFGHILNQRSTUXZabcdfghiklmnopqrstuvwx all almost-all author
  block-size classify color context dereference dereference-command-line
  dereference-command-line-symlink-to-dir directory dired escape file-type format full-time
  group-directories-first hide hide-control-chars human-readable hyperlink ignore ignore-backups
  indicator-style inode kibibytes literal no-group numeric-uid-gid quote-name quoting-style
  recursive reverse show-control-chars si size sort tabsize time time-style version width zero
lsb_release: status=2 hint=none letters=acdhirsv all codename description id release short version
lsblk: letters=ADEIJMNOPSTVabdefhilmnoprstvwxyz all ascii bytes dedup discard exclude fs include inverse
  json list merge nodeps noempty noheadings nvme output output-all pairs paths perms raw scsi shell
  sort sysroot topology tree version virtio width zoned
lsns: letters=JTVWhlnoprtu json list noheadings notruncate nowrap output output-all raw task tree
  type version
md5sum,sha1sum,sha256sum: busybox=s letters=bctwz binary check ignore-missing quiet status strict
  tag text version warn zero
mkdir: busybox= letters=Zmpv context mode parents verbose version
mkswap: busybox= letters=LUVcfhpqv check force label lock pagesize quiet swapversion uuid verbose
  version
mktemp: busybox= letters=dpqtu directory dry-run quiet suffix tmpdir version
modprobe: hint=none busybox=l letters=CDRSVabcdfhinqrsvw all config dirname dry-run dump-modversions
  first-time force force-modversion force-vermagic ignore-install ignore-remove quiet remove
  remove-dependencies remove-holders resolve-alias set-version show show-config show-depends
  show-exports show-modversions showconfig syslog use-blacklist verbose version wait
more: busybox= letters=Vcdefhlnpsu clean-print exit-on-eof lines logical no-pause plain print-over
  silent squeeze version
mount: busybox= letters=BFLMNORTUVacfhilmnortvw all bind fake fork fstab internal-only label
  make-private make-rprivate make-rshared make-rslave make-runbindable make-shared make-slave
  make-unbindable mkdir move namespace no-canonicalize no-mtab options options-mode options-source
  options-source-force rbind read-only read-write rw show-labels source target target-prefix
  test-opts types uuid verbose version
mv: busybox= letters=STZbfintuv backup context debug force interactive no-clobber no-copy
  no-target-directory strip-trailing-slashes suffix target-directory update verbose version
nc: hint=usage busybox=efo letters=46bCcDdFhIiklMmNnOPpqrSsTtUuVvWwXxZz
netstat: status=3 hint=usage busybox= letters=46CFMNSUVWZaceghilnoprstuvwx all cache context
  continuous extend fib groups inet interfaces listening masquerade numeric numeric-hosts
  numeric-ports numeric-users programs raw route sctp statistics symbolic tcp timers udp udplite
  unix verbose version wide
nice: status=125 busybox= letters=n adjustment version
nl: busybox= letters=bdfhilnpsvw body-numbering footer-numbering header-numbering join-blank-lines
  line-increment no-renumber number-format number-separator number-width section-delimiter
  starting-line-number version
nohup: status=125 busybox= version
nproc: busybox= all ignore version
nsenter: busybox= letters=CFGSTUVWZahimnprtuw all cgroup follow-context ipc mount net no-fork pid
  preserve-credentials root setgid setuid target time user uts version wd wdns
numfmt: letters=dz debug delimiter field format from from-unit grouping header invalid padding round
  suffix to to-unit version zero-terminated
od: busybox=h letters=ANSabcdfijlostvwx address-radix endian format output-duplicates read-bytes
  skip-bytes strings traditional version width
paste: busybox= letters=dsz delimiters serial version zero-terminated
pgrep: status=2 hint=usage busybox= letters=AFGLOPUVacdfghilnorstuvwx cgroup count delimiter euid
  exact full group ignore-ancestors ignore-case inverse lightweight list-full list-name logpidfile
  newest ns nslist older oldest parent pgroup pidfile runstates session terminal uid version
pidof: hint=none busybox= letters=Scdhnoqsxz
ping: status=2 hint=usage busybox= letters=46ABCDFILMNOQRSTUVWabcdefhilmnpqstvw
pkill: status=2 hint=usage busybox= letters=AFGLOPUVcefghinoqrstux cgroup count echo euid exact full
  group ignore-ancestors ignore-case logpidfile newest ns nslist older oldest parent pgroup pidfile
  queue runstates session signal terminal uid version
printenv: status=2 busybox= letters=0 null version
ps: busybox= letters=ACFGHLMNOPTUVZacdefgjlmnopqstuwxy Group User cols columns context deselect
  forest format group headers lines no-headers pid ppid quick-pid rows sid tty user version width
pwd: busybox= letters=LP logical physical version
readlink: busybox= letters=efmnqsvz canonicalize canonicalize-existing canonicalize-missing
  no-newline quiet silent verbose version zero
realpath: busybox= letters=LPemqsz canonicalize-existing canonicalize-missing logical no-symlinks
  physical quiet relative-base relative-to strip version zero
reboot,poweroff,halt: hint=none busybox=n letters=dfpw force halt no-wall no-wtmp poweroff reboot
  wtmp-only
rev: busybox= letters=Vh version
rm: busybox= letters=IRdfirv dir force interactive no-preserve-root one-file-system preserve-root
  recursive verbose version
rmdir: busybox= letters=pv ignore-fail-on-non-empty parents verbose version
rmmod: hint=none busybox=aw letters=Vfhsv force syslog verbose version
rpm: hint=none letters=DEFKLPRUVacdefghilpqrsv addsign all allfiles allmatches artifactfiles
  badreloc changelog changes checksig color configfiles conflicts dbpath define delsign docfiles
  dump dupes enhances erase eval excludeartifacts excludedocs excludepath file filecaps fileclass
  filecolor fileprovide filerequire filesbypkg filetriggers filetriggerscripts force freshen group
  hash hdrid httpport httpproxy i18ndomains ignorearch ignoreos ignoresize import includedocs info
  initdb install justdb last licensefiles list load macros noartifact nocaps noconfig nodb nodeps
  nodigest nofiledigest nofiles noghost nogroup nolinkto nomanifest nomd5 nomode nomtime noorder
  noplugins nopost noposttrans nopostun nopre nopretrans nopreun nordev noscripts nosignature nosize
  notriggerin notriggerpostun notriggerprein notriggers notriggerun nouser noverify obsoletes
  oldpackage package path percent pipe pkgid prefix provides query querybynumber queryformat
  querytags quiet rcfile rebuilddb recommends reinstall relocate replacefiles replacepkgs requires
  resign restore root scripts setcaps setperms setugids showrc sign signfiles specfile state
  suggests supplements test tid trace triggeredby triggers triggerscripts undefine upgrade verbose
  verify verifydb version whatconflicts whatenhances whatobsoletes whatprovides whatrecommends
  whatrequires whatsuggests whatsupplements xml
scp: letters=346ABCDFJOPRSTXcilopqrsv
sed: hint=usage busybox= letters=Eefilnrsuz debug expression file follow-symlinks in-place
  line-length null-data posix quiet regexp-extended sandbox separate silent unbuffered version
seq: busybox= letters=fsw equal-width format separator version
shuf: busybox= letters=einorz echo head-count input-range output random-source repeat version
  zero-terminated
showmount: hint=usage letters=adehv all directories exports no-headers version
shutdown: hint=none letters=HPchkr halt no-wall poweroff reboot show
sleep: busybox= version
sort: status=2 busybox= letters=CMRSTVbcdfghikmnorstuz batch-size buffer-size check compress-program
  debug dictionary-order field-separator files0-from general-numeric-sort human-numeric-sort
  ignore-case ignore-leading-blanks ignore-nonprinting key merge month-sort numeric-sort output
  parallel random-sort random-source reverse sort stable temporary-directory unique version
  version-sort zero-terminated
split: busybox= letters=Cabdelntux additional-suffix bytes elide-empty-files filter hex-suffixes
  line-bytes lines number numeric-suffixes separator suffix-length unbuffered verbose version
ss: status=255 hint=usage letters=046ADEFHKMNOSTVZabdefhilmnoprstuwxz all bpf cgroup context
  contexts dccp diag events extended family filter inet-sockopt info ipv4 ipv6 kill listening memory
  mptcp net no-header numeric oneline options packet processes query raw resolve sctp socket summary
  tcp threads tipc tipcinfo tos udp unix version vsock xdp
ssh: status=255 letters=46ABCDEFGIJKLMNOQRSTVWXYabcefgiklmnopqstvwxy
stat: busybox=l letters=Lcft cached dereference file-system format printf terse version
stdbuf: status=125 letters=eio error input output version
stress: hint=none letters=cdimnqtv backoff cpu dry-run hdd hdd-bytes io quiet timeout verbose version
  vm vm-bytes vm-hang vm-keep vm-stride
strings: hint=usage busybox= letters=TUVadefhnostvw all bytes data encoding include-all-whitespace
  output-separator print-file-name radix target unicode version
stty: busybox= letters=Fag all file save version
su: letters=GPVcfghlmpsw command fast group login preserve-environment pty session-command shell
  supp-group version whitelist-environment
sudo: hint=usage letters=ABCDEHKNPRSTUVbeghiklnprstuv askpass background bell chdir chroot
  close-from command-timeout edit group host list login non-interactive other-user preserve-env
  preserve-groups prompt remove-timestamp reset-timestamp role set-home shell stdin type user
  validate version
swapoff: status=16 busybox= letters=LUVahv all verbose version
swapon: busybox= letters=LUVadefhopsv all bytes discard fixpgsz ifexists noheadings options priority
  raw show summary verbose version
sync: busybox= letters=df data file-system version
sysctl: hint=usage busybox= letters=ANVXabdefhnopqrwx all binary deprecated dry-run ignore load
  names pattern quiet system values version write
systemctl: hint=none letters=HMPTafhilnopqrst after all before boot-loader-entry boot-loader-menu
  check-inhibitors drop-in dry-run fail failed firmware-setup force full global host image
  image-policy job-mode kill-value kill-whom legend lines machine marked mkdir no-ask-password
  no-block no-legend no-pager no-reload no-wall no-warn now output plain preset-mode property quiet
  read-only recursive reverse root runtime show-transaction show-types signal state system timestamp
  type user value version wait what when with-dependencies
tac: busybox= letters=brs before regex separator version
tail: busybox= letters=Fcfnqsvz bytes follow lines max-unchanged-stats pid quiet retry silent
  sleep-interval verbose version zero-terminated
tar: status=64 busybox= letters=?ABCFGHIJKLMNOPRSTUVWXZabcdfghijklmnoprstuvwxz absolute-names acls
  add-file after-date anchored append atime-preserve auto-compress backup block-number
  blocking-factor bzip2 catenate check-device check-links checkpoint checkpoint-action clamp-mtime
  compare compress concatenate confirmation create delay-directory-restore delete dereference diff
  directory exclude exclude-backups exclude-caches exclude-caches-all exclude-caches-under
  exclude-from exclude-ignore exclude-ignore-recursive exclude-tag exclude-tag-all exclude-tag-under
  exclude-vcs exclude-vcs-ignores extract file files-from force-local format full-time get group
  group-map gunzip gzip hard-dereference hole-detection ignore-case ignore-command-error
  ignore-failed-read ignore-zeros incremental index-file info-script interactive
  keep-directory-symlink keep-newer-files keep-old-files label level list listed-incremental lzip
  lzma lzop mode mtime multi-volume new-volume-script newer newer-mtime no-acls no-anchored
  no-auto-compress no-check-device no-delay-directory-restore no-ignore-case no-ignore-command-error
  no-null no-overwrite-dir no-quote-chars no-recursion no-same-owner no-same-permissions no-seek
  no-selinux no-unquote no-verbatim-files-from no-wildcards no-wildcards-match-slash no-xattrs null
  numeric-owner occurrence old-archive one-file-system one-top-level overwrite overwrite-dir owner
  owner-map pax-option portability posix preserve-order preserve-permissions quote-chars
  quoting-style read-full-records record-size recursion recursive-unlink remove-files restrict
  rmt-command rsh-command same-order same-owner same-permissions seek selinux show-defaults
  show-omitted-dirs show-snapshot-field-ranges show-stored-names show-transformed-names
  skip-old-files sort sparse sparse-version starting-file strip-components suffix tape-length
  test-label to-command to-stdout totals touch transform uncompress ungzip unlink-first unquote
  update usage use-compress-program utc verbatim-files-from verbose verify version volno-file
  warning wildcards wildcards-match-slash xattrs xattrs-exclude xattrs-include xform xz zstd
tcpdump: hint=usage letters=#ABCDEFGHIJKLMNOQSTUVWXZbcdefhijlnpqrstuvwxyz
  absolute-tcp-sequence-numbers buffer-size count direction dont-verify-checksums immediate-mode
  interface list-interfaces micro nano no-promiscuous-mode number packet-buffered print
  snapshot-length time-stamp-precision version
tee: busybox= letters=aip append ignore-interrupts output-error version
telnet: status=64 busybox= letters=468?EKLVXabcdeklnrx binary binary-output bind debug disable-auth
  encrypt escape ipv4 ipv6 login no-escape no-login no-rc realm rlogin trace usage user version
timedatectl: hint=none letters=HMahp adjust-system-clock all host machine monitor no-ask-password
  no-pager property value version
timeout: status=125 busybox=t letters=ksv foreground kill-after preserve-status signal verbose
  version
top: hint=none busybox= letters=1EHOSUVbcdehinopsuw accum-time-toggle batch-mode cmdline-toggle
  delay filter-any-user filter-only-euser idle-toggle iterations list-fields pid scale-summary-mem
  scale-task-mem secure-mode single-cpu-toggle sort-override threads-show version width
touch: busybox= letters=acdfhmrt date no-create no-dereference reference time version
tr: busybox= letters=Ccdst complement delete squeeze-repeats truncate-set1 version
traceroute: status=2 busybox=v letters=46ADFIMNOPTUVdefgilmnpqrstwz as-path-lookups back dccp debug
  dont-fragment extensions first flowlabel fwmark gateway icmp interface max-hops module mtu options
  port protocol queries sendwait sim-queries source sport tcp tos udp version wait
truncate: busybox= letters=cors io-blocks no-create reference size version
tty: status=2 busybox= letters=s quiet silent version
umount: busybox= letters=AORVacdfhilnqrtv all all-targets detach-loop fake force internal-only lazy
  namespace no-canonicalize no-mtab quiet read-only recursive test-opts types verbose version
uname: busybox= letters=aimnoprsv all hardware-platform kernel-name kernel-release kernel-version
  machine nodename operating-system processor version
uniq: busybox= letters=Dcdfisuwz all-repeated check-chars count group ignore-case repeated
  skip-chars skip-fields unique version zero-terminated
unlink: busybox= version
uptime: hint=usage busybox= letters=Vhps pretty since version
useradd: status=2 hint=usage letters=DFGKMNPRUZbcdefghklmoprsu add-subids-for-system badname
  base-dir btrfs-subvolume-home comment create-home defaults expiredate gid groups home-dir inactive
  key no-create-home no-log-init no-user-group non-unique password prefix root selinux-user shell
  skel system uid user-group
userdel: status=2 hint=usage letters=PRZfhr force prefix remove root selinux-user
usermod: status=2 hint=usage letters=GLPRUVWZabcdefghlmoprsuvw add-subgids add-subuids append
  badname comment del-subgids del-subuids expiredate gid groups home inactive lock login move-home
  non-unique password prefix remove root selinux-user shell uid unlock
watch: hint=usage busybox= letters=bcdeghnpqtvwx beep chgexit color differences equexit errexit exec
  interval no-title no-wrap precise version
wc: busybox= letters=Lclmw bytes chars files0-from lines max-line-length version words
wget: status=2 busybox=Y letters=46ABDEFHIKLNOPQRSTUVXabcdehiklmnopqrtvwx accept accept-regex
  adjust-extension append-output ask-password auth-no-challenge background backup-converted backups
  base bind-address body-data body-file ca-certificate ca-directory certificate certificate-type
  ciphers compression config connect-timeout content-disposition content-on-error continue
  convert-file-only convert-links crl-file cut-dirs debug default-page delete-after directory-prefix
  dns-timeout domains exclude-directories exclude-domains execute follow-ftp follow-tags
  force-directories force-html ftp-password ftp-user ftps-clear-data-connection ftps-fallback-to-ftp
  ftps-implicit ftps-resume-ssl header hsts-file http-password http-user https-only ignore-case
  ignore-length ignore-tags include-directories inet4-only inet6-only input-file
  keep-session-cookies level limit-rate load-cookies local-encoding max-redirect method mirror
  no-cache no-check-certificate no-clobber no-config no-cookies no-directories no-dns-cache no-glob
  no-host-directories no-hsts no-http-keep-alive no-if-modified-since no-iri no-netrc no-parent
  no-passive-ftp no-proxy no-remove-listing no-use-server-timestamps no-verbose no-warc-compression
  no-warc-digests no-warc-keep-log output-document output-file page-requisites password pinnedpubkey
  post-data post-file prefer-family preserve-permissions private-key private-key-type progress
  protocol-directories proxy-password proxy-user quiet quota random-wait read-timeout recursive
  referer regex-type reject reject-regex rejected-log relative remote-encoding report-speed
  restrict-file-names retr-symlinks retry-connrefused retry-on-http-error save-cookies save-headers
  secure-protocol server-response show-progress span-hosts spider start-pos strict-comments timeout
  timestamping tries trust-server-names unlink use-askpass user user-agent verbose version wait
  waitretry warc-cdx warc-dedup warc-file warc-header warc-max-size warc-tempdir xattr
which: status=2 busybox= letters=a
whoami: busybox= version
xargs: busybox= letters=0EILPadeilnoprstx arg-file delimiter eof exit interactive max-args max-chars
  max-lines max-procs no-run-if-empty null open-tty process-slot-var replace show-limits verbose
  version
xxd: hint=usage busybox= letters=CEabcdeghilnoprsuv
yes: busybox= version`;
