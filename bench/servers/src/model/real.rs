//! A case on three etcd servers.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use tokio::task::JoinSet;
use tokio::time::{interval, sleep};

use super::outage::{self, Outage};
use super::proxy::Proxy;
use super::{ABSENCE, Case, Measure, SPAN, WARM_UP, WRITES_PER_SECOND};
use crate::etcd::{Etcd, Ports};
use crate::grpc::Client;
use crate::sample::{Sample, millis};

/// Returns the case's figure in ms.
pub async fn measure(case: Case) -> Result<f64> {
    // The data is in memory, so that a disk takes only the time of the case.
    let folder = tempfile::tempdir_in("/dev/shm")?;
    let mut ports = Ports::free()?;
    let proxy = Proxy::start(&mut ports).await?;
    let mut etcd = Etcd::start(folder.path(), ports, case.options).await?;
    let followers = [(etcd.leader + 1) % 3, (etcd.leader + 2) % 3];
    for (follower, delay) in followers.into_iter().zip(case.delays) {
        proxy.delay(follower, delay);
    }

    let leader = etcd.clients[etcd.leader].clone();
    offer_writes(&leader, WARM_UP).await.join_all().await;
    ensure!(leader.leads().await?, "the leader changed before the measurement: the machine is too busy");
    if case.measure == Measure::WriteLatency {
        let latencies = offer_writes(&leader, SPAN).await.join_all().await;
        return Ok(latencies.into_iter().collect::<Result<Sample>>()?.median());
    }

    // Dropping the set ends the load.
    let mut load = JoinSet::new();
    load.spawn(async move { offer_writes(&leader, Duration::from_secs(3_600)).await });
    // The load must be flowing again when the fault comes.
    sleep(Duration::from_millis(500)).await;
    if case.measure == Measure::LeaderCrash {
        proxy.set_cut(etcd.leader, true);
        etcd.servers[etcd.leader].kill();
        etcd.clients.remove(etcd.leader);
    } else {
        proxy.set_cut(followers[1], true);
        sleep(ABSENCE).await;
        proxy.set_cut(followers[1], false);
    }
    time_without_leader(&etcd.clients).await
}

/// Offers writes at a fixed rate, without waiting for replies. Each task returns the latency of its write.
async fn offer_writes(client: &Client, duration: Duration) -> JoinSet<Result<f64>> {
    let mut writes = JoinSet::new();
    let mut ticks = interval(Duration::from_secs(1) / WRITES_PER_SECOND);
    for number in 0..duration.as_secs() * u64::from(WRITES_PER_SECOND) {
        ticks.tick().await;
        let client = client.clone();
        writes.spawn(async move {
            let offered = Instant::now();
            client.put("x".into(), number.to_string()).await.map(|()| millis(offered.elapsed()))
        });
    }
    writes
}

async fn time_without_leader(servers: &[Client]) -> Result<f64> {
    let fault = Instant::now();
    let mut outage = Outage::default();
    loop {
        sleep(outage::INTERVAL).await;
        let mut has_leader = false;
        for server in servers {
            has_leader |= server.leads().await?;
        }
        if let Some(total) = outage.observe(fault.elapsed(), has_leader)? {
            return Ok(total);
        }
    }
}
