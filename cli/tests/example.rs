//! A program keeps its data while the leader dies.

use std::error::Error;
use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

use etcd_client::Client;

struct Cluster {
    process: Child,
    nodes: Vec<String>,
    lab: String,
    token: String,
}

impl Cluster {
    /// Starts a cluster at free ports. It ends with this process, too.
    fn start() -> Result<Self, Box<dyn Error>> {
        let mut process = Command::new("glassraft")
            .args(["live", "--port=0", "--network=fast", "--exit-on-eof"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()?;
        let output = process.stdout.take().ok_or("no output")?;
        let mut nodes = Vec::new();
        for line in BufReader::new(output).lines() {
            let line = line?;
            let (name, address) = line.split_once(' ').ok_or("no address")?;
            // The last address, that of the app, follows when the cluster has a leader.
            if let ("act", Some((page, token))) = (name, address.trim().split_once("?token=")) {
                let lab = format!("{page}lab");
                let token = token.to_owned();
                return Ok(Self {
                    process,
                    nodes,
                    lab,
                    token,
                });
            }
            if name.starts_with('n') {
                nodes.push(address.trim().to_owned());
            }
        }
        Err("the cluster did not start".into())
    }

    /// Runs a console line, such as `kill leader`.
    fn lab(&self, line: &str) -> Result<(), ureq::Error> {
        let token = format!("Bearer {}", self.token);
        let request = ureq::post(&self.lab).header("Authorization", token);
        let response = request.send(line)?;
        assert_eq!(response.headers()["X-Exit-Status"], "0", "{line}");
        Ok(())
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

#[tokio::test]
async fn a_write_survives_the_leader() -> Result<(), Box<dyn Error>> {
    let cluster = Cluster::start()?;
    let mut client = Client::connect(&cluster.nodes, None).await?;
    client.put("/shelf/4", "dune", None).await?;
    cluster.lab("kill leader")?;
    cluster.lab("until leader")?;
    // A read can fail until the client has left the dead node, and the others know their leader.
    let read = loop {
        if let Ok(read) = client.get("/shelf/4", None).await {
            break read;
        }
    };
    assert_eq!(read.kvs()[0].value_str()?, "dune");
    Ok(())
}
