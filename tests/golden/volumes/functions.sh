# The commands of scenarios.sh. They stand in for the kubelet, the scheduler and a CSI driver's
# sidecars. $S is the scenario's name: its namespace, and the prefix of cluster-scoped objects.
k() { kubectl -n $S "$@"; }
create() { echo "$1" | k create -f - > /dev/null; }
change() { k patch $1 $2 --type=merge -p "$3" > /dev/null; }
status() { k patch $1 $2 --type=merge --subresource=status -p '{"status":{'"$3"'}}' > /dev/null; }
remove() { k delete $1 $2 --wait=false $3 $4 > /dev/null 2>&1; }
begin() { S=$1; kubectl create namespace $S > /dev/null; k create serviceaccount app > /dev/null; }

# The kubelet
node() {
  create '{"apiVersion":"v1","kind":"Node","metadata":{"name":"'$S-$1'","annotations":{"volumes.kubernetes.io/controller-managed-attach-detach":"true"}},"status":{"conditions":[{"type":"Ready","status":"True"}]}}'
}
ready() { status node $S-$1 '"conditions":[{"type":"Ready","status":"'$2'"}]'; }
use() { status node $S-$1 '"volumesInUse":["kubernetes.io/csi/'$S'.example.com^disk"]'; }
unmount() { status node $S-$1 '"volumesInUse":null'; }
# mount NODE POD
mount() {
  use $1
  status pod $2 '"phase":"Running","containerStatuses":[{"name":"app","image":"app","imageID":"","ready":true,"restartCount":0,"state":{"running":{}}}]'
}
gone() { remove pod $1 --force; }

# The attacher
attachment() { echo csi-$(printf %s disk$S.example.com$S-$1 | sha256sum | cut -c1-64); }
hold() { k wait --for=create volumeattachment/$(attachment $1) > /dev/null; change volumeattachment $(attachment $1) '{"metadata":{"finalizers":["example.com/attacher"]}}'; }
attach() { hold $1; status volumeattachment $(attachment $1) '"attached":true,"attachError":null'; }
refuse() { hold $1; status volumeattachment $(attachment $1) '"'$2'Error":{"message":"no such disk"}'; }
detach() { change volumeattachment $(attachment $1) '{"metadata":{"finalizers":null}}'; }

# The user. volume NAME SIZE MODE [SPEC] [METADATA]; claim NAME SIZE MODE [SPEC]; pod NAME NODE [CLAIM]
driver() { create '{"apiVersion":"storage.k8s.io/v1","kind":"CSIDriver","metadata":{"name":"'$S'.example.com"},"spec":{"attachRequired":'$1'}}'; }
class() { create '{"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"'$S'"},"provisioner":"'$S'.example.com","volumeBindingMode":"'$1'","allowVolumeExpansion":'${2:-false}'}'; }
volume() {
  create '{"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"'$S-$1'"'"$5"'},"spec":{"storageClassName":"'$S'","capacity":{"storage":"'$2'"},"accessModes":["'$3'"],"csi":{"driver":"'$S'.example.com","volumeHandle":"'$1'"}'"$4"'}}'
  # A claim that the binder sees before its volume waits for up to 15 seconds.
  sleep 2
}
claim() {
  create '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"'$1'"},"spec":{"storageClassName":"'$S'","accessModes":["'$3'"],"resources":{"requests":{"storage":"'$2'"}}'"$4"'}}'
}
pod() {
  create '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"'$1'"},"spec":{"nodeName":"'${2:+$S-$2}'","schedulerName":"none","serviceAccountName":"app","containers":[{"name":"app","image":"app"}],"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"'${3:-data}'"}}]}}'
}
request() { change pvc data '{"spec":{"resources":{"requests":{"storage":"'$1'"}}}}'; }
disk() { volume disk 1Gi ${1:-ReadWriteOnce}; claim data 1Gi ${1:-ReadWriteOnce}; }
# Two nodes, and a Pod "one" that runs on the first with the disk.
running() { node a; node b; driver true; disk $1; sleep 3; pod one a; sleep 3; attach a; sleep 3; mount a one; }

# The provisioner. provision CLAIM POLICY
provision() {
  uid=$(k get pvc $1 -o jsonpath='{.metadata.uid}')
  volume disk 1Gi ReadWriteOnce ',"persistentVolumeReclaimPolicy":"'$2'","claimRef":{"namespace":"'$S'","name":"'$1'","uid":"'$uid'"}' ',"annotations":{"pv.kubernetes.io/provisioned-by":"'$S'.example.com"}'
}
