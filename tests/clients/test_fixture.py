"""The fixture for pytest, with failing and interrupted tests in a pytest of their own."""

import http.client
import pathlib
import re
import signal
import ssl
import subprocess
import sys
import sysconfig
import urllib.parse
import urllib.request

import pytest
from glassraft import Cluster

pytest_plugins = ["pytester"]

# In seconds. Only a test that fails takes so long.
TIMEOUT = 60


@pytest.fixture
def run(pytester, monkeypatch):
    """Runs a file of tests, which save their runs into its folder."""
    monkeypatch.setenv("GLASSRAFT_RUNS", str(pytester.path))

    def run(text):
        pytester.makepyfile(text)
        return pytester.runpytest_subprocess(timeout=TIMEOUT)

    return run


def opened(result):
    """The addresses that the printed commands open, now that the cluster of the test has ended."""
    for run in re.findall(r'glassraft open "(.*)"', result.stdout.str()):
        command = ["glassraft", "open", "--port=0", "--no-open", run]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
            addresses = (re.search(r"http:\S+", line) for line in process.stdout)
            yield next(filter(None, addresses))[0]
            process.kill()


def test_a_failure_shows_how_to_open_the_run(run):
    result = run("def test_x(glassraft): assert glassraft.lab('etcdctl put /shelf/4 dune') == 'no'")
    result.assert_outcomes(failed=1)
    file, link = opened(result)
    assert "#run=" in file
    assert file.partition("#")[2] == link.partition("#")[2]


def test_a_run_that_is_too_large_for_a_link_is_saved(run):
    result = run(
        """
        import base64, json, os, urllib.request

        def test_x(glassraft):
            for number in range(60):
                value = base64.b64encode(os.urandom(20_000)).decode()
                put = json.dumps({"key": "a2V5", "value": value}).encode()
                urllib.request.urlopen(glassraft.endpoints[0] + "/v3/kv/put", put).close()
            assert False
        """
    )
    result.assert_outcomes(failed=1)
    (file,) = opened(result)
    # The page gets it in pieces, and not by its address.
    assert "/?token=" in file and "#" not in file


@pytest.mark.glassraft("--nodes=2", "--seed=7")
def test_the_marker_has_options(glassraft):
    assert list(glassraft.ports) == ["n1", "n2"]


@pytest.mark.glassraft("--nodes", "1", "--tls")
def test_a_client_can_trust_the_cluster(glassraft):
    trusted = ssl.create_default_context(cafile=glassraft.tls["cacert"])
    (endpoint,) = glassraft.endpoints
    with urllib.request.urlopen(endpoint + "/version", context=trusted) as version:
        assert b"etcdserver" in version.read()


# It is also a test of the example, which is the `conftest.py' here.
def test_a_cluster_of_another_fixture_is_saved(run, pytester):
    pytester.makeconftest(pathlib.Path(__file__).with_name("conftest.py").read_text())
    result = run("def test_x(cluster): assert len(cluster.endpoints) == 4")
    result.stdout.fnmatch_lines(["*assert 5 == 4", "*glassraft open*"])


def test_clusters_run_side_by_side():
    with Cluster("--nodes=1") as one, Cluster("--nodes=1") as other:
        one.lab("etcdctl put place here")
        other.lab("etcdctl put place there")
        assert one.lab("etcdctl get place --print-value-only") == "here\n"


# Also without a chance to clean up.
def accepted_connection(page):
    """A connection that has served a request. One that is still in the backlog would be reset rather than closed."""
    client = http.client.HTTPConnection(page.hostname, page.port, timeout=TIMEOUT)
    client.request("GET", "/")
    client.getresponse().read()
    return client.sock


@pytest.mark.parametrize("name", ["SIGINT", "SIGTERM", "SIGKILL"])
def test_the_cluster_ends_with_an_interrupted_test(pytester, name):
    pytester.makepyfile(
        """
        def test_x(glassraft):
            print(glassraft.page, flush=True)
            glassraft.lab("until term >= 1000")
        """
    )
    command = [sys.executable, "-m", "pytest", "-s"]
    with pytester.popen(command, stdout=subprocess.PIPE, text=True) as process:
        page = next(filter(None, (re.search(r"http:\S+", line) for line in process.stdout)))
        page = urllib.parse.urlsplit(page[0])
        with accepted_connection(page) as connection:
            process.send_signal(getattr(signal, name))
            assert connection.recv(1) == b""


def test_a_line_that_fails_raises(cluster):
    with pytest.raises(RuntimeError, match="`kill n9': .*there is no node n9"):
        cluster.lab("kill n9")


def test_a_line_that_never_ends_raises(cluster):
    with pytest.raises(TimeoutError, match="`until term >= 1000' has not ended after 0.1 s"):
        cluster.lab("until term >= 1000", timeout=0.1)


def test_a_program_that_does_not_start_says_why():
    with pytest.raises(RuntimeError, match="ended with status 2.*many"):
        Cluster("--nodes=many")


def test_a_missing_program_is_named(monkeypatch):
    monkeypatch.setenv("PATH", "")
    monkeypatch.setattr(sysconfig, "get_path", lambda *_: "")
    with pytest.raises(FileNotFoundError, match="`glassraft'"):
        Cluster()


def test_a_program_that_has_died_is_noticed(glassraft):
    glassraft._process.kill()
    with pytest.raises(RuntimeError, match="ended with status"):
        glassraft.state()
    assert "could not be saved" in glassraft.save()
