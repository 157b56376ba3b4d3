<?xml version="1.0" encoding="UTF-8"?>
<!-- TCP on loopback. Diagnostics are off, as they would listen to multicasts. -->
<config xmlns="urn:org:jgroups">
	<TCP bind_addr="127.0.0.1" bind_port="${benchmark.port}" port_range="0" tcp_nodelay="true" diag.enabled="false" />
	<TCPPING initial_hosts="${benchmark.hosts}" port_range="0" />
	<MERGE3 min_interval="1000" max_interval="3000" />
	<FD_ALL3 />
	<VERIFY_SUSPECT2 />
	<pbcast.NAKACK2 use_mcast_xmit="false" />
	<UNICAST3 />
	<pbcast.STABLE />
	<pbcast.GMS print_local_addr="false" />
	<UFC />
	<MFC />
	<FRAG4 />
	<raft.ELECTION />
	<!-- With the default size of the log, it would write a snapshot every second. -->
	<raft.RAFT members="${benchmark.members}" raft_id="${benchmark.self}" log_dir="${benchmark.directory}"
		log_class="org.jgroups.protocols.raft.FileBasedLog" log_use_fsync="true" max_log_size="100M" />
	<raft.REDIRECT />
</config>
