//! Writes a second to live clusters, and to a real etcd on the same machine, by gRPC.
//! `cargo xtask bench live` runs it.

use std::any::Any;
use std::error::Error;
use std::time::{Duration, Instant};

use etcd_client::Client;
use glassraft_tests::live_process::LiveProcess;
use glassraft_tests::real_etcd::RealEtcd;

/// How long each server is asked.
const SPAN: Duration = Duration::from_secs(3);

/// How long a server may take to start.
const START_LIMIT: Duration = Duration::from_secs(20);

const VALUE_BYTES: usize = 100;

type Result<T> = std::result::Result<T, Box<dyn Error + Send + Sync>>;

struct Cluster {
    name: String,
    urls: Vec<String>,
    /// The processes of the cluster, which are stopped when this is dropped.
    _processes: Box<dyn Any>,
}

fn start_live(nodes: usize) -> Result<Cluster> {
    let options = ["--network", "fast", "--nodes", &nodes.to_string()];
    let live = LiveProcess::start(env!("CARGO_BIN_EXE_glassraft"), &options)?;
    Ok(Cluster {
        name: format!("glassraft, {nodes} nodes"),
        urls: live.nodes.clone(),
        _processes: Box::new(live),
    })
}

fn start_etcd(members: usize) -> Result<Cluster> {
    let etcd = RealEtcd::start(members)?;
    Ok(Cluster {
        name: format!("etcd, {members} members"),
        urls: etcd.urls.clone(),
        _processes: Box::new(etcd),
    })
}

/// Waits until the cluster takes a write.
async fn wait_until_ready(cluster: &Cluster) -> Result<()> {
    let since = Instant::now();
    loop {
        if let Ok(mut client) = Client::connect(&cluster.urls, None).await
            && client.put("ready", "yes", None).await.is_ok()
        {
            return Ok(());
        }
        if since.elapsed() > START_LIMIT {
            return Err(format!("{} does not start", cluster.name).into());
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// The latencies of the writes of several clients, each of which waits for its response.
async fn measure(cluster: &Cluster, clients: usize) -> Result<Vec<Duration>> {
    let until = Instant::now() + SPAN;
    let clients: Vec<_> = (0..clients)
        .map(|number| {
            let urls = cluster.urls.clone();
            tokio::spawn(async move {
                let mut client = Client::connect(urls, None).await?;
                let mut latencies = Vec::new();
                while Instant::now() < until {
                    let since = Instant::now();
                    client
                        .put(format!("/bench/{number}"), vec![b'x'; VALUE_BYTES], None)
                        .await?;
                    latencies.push(since.elapsed());
                }
                Ok::<_, etcd_client::Error>(latencies)
            })
        })
        .collect();
    let mut all = Vec::new();
    for client in clients {
        all.extend(client.await??);
    }
    all.sort_unstable();
    Ok(all)
}

#[tokio::main]
async fn main() -> Result<()> {
    println!("writes of {VALUE_BYTES} bytes for {} s", SPAN.as_secs());
    println!(
        "{:24} {:>8} {:>10} {:>10} {:>10}",
        "", "clients", "writes/s", "p50 ms", "p99 ms"
    );
    for cluster in [
        start_live(1)?,
        start_live(3)?,
        start_etcd(1)?,
        start_etcd(3)?,
    ] {
        wait_until_ready(&cluster).await?;
        for clients in [1, 32] {
            let latencies = measure(&cluster, clients).await?;
            let ms = |percent: usize| {
                let place = latencies.len() * percent / 100;
                latencies
                    .get(place)
                    .map_or(0.0, |latency| latency.as_secs_f64() * 1e3)
            };
            let name = &cluster.name;
            #[expect(clippy::cast_precision_loss, reason = "the number is small")]
            let rate = latencies.len() as f64 / SPAN.as_secs_f64();
            println!(
                "{name:24} {clients:>8} {rate:>10.0} {:>10.2} {:>10.2}",
                ms(50),
                ms(99)
            );
        }
    }
    Ok(())
}
