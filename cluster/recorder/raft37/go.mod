module raftviz/cluster/recorder/raft37

go 1.26

// This is the oldest version that the package works with. A program keeps the newer one that it has.
require go.etcd.io/raft/v3 v3.7.0

require google.golang.org/protobuf v1.36.11
