// Shows the reports of `progress.rs` until the app is ready, and then loads it.

// How often the page looks for a new build after one has failed or was stopped.
const RETRY_MS = 1000;

const element = (id) => document.getElementById(id);

// Writing the same text again would clear the user's selection, and make a screen reader repeat it.
function setText(id, text) {
  if (element(id).textContent !== text) element(id).textContent = text;
}

const WORDS = {
  Building: [element("heading").textContent, element("advice").textContent],
  Failed: ["Glassraft could not be built", "Correct the problem below, and then run the same command in your terminal again."],
  Stopped: ["The build has stopped", "Run the same command in your terminal again, and the build continues where it left off."],
};

function show({ phase, step, done, total, errors }) {
  const [heading, advice] = WORDS[phase];
  document.title = heading;
  setText("heading", heading);
  setText("advice", advice);
  setText("step", step ? `${step}.` : "");
  setText("errors", phase === "Failed" ? errors : "");
  setText("count", total ? `${done} of ${total} parts are compiled. The last ones take the longest.` : "");
  element("running").hidden = phase !== "Building";
  if (total) element("bar").value = done / total;
  else element("bar").removeAttribute("value");
}

async function nextReport() {
  const response = await fetch("/building/progress");
  const [phase, step, count, ...errors] = (await response.text()).split("\n");
  // Any other answer comes from a server that has something to show, such as the program `glassraft`.
  if (phase !== "Building" && phase !== "Failed") return { phase: "Ready" };
  const [done, total] = count.split("/").map(Number);
  return { phase, step, done, total, errors: errors.join("\n") };
}

async function followBuild() {
  let report = {};
  for (;;) {
    // The server exits after a failure, whose reason has to stay on the page.
    const withoutServer = report.phase === "Failed" ? report : { phase: "Stopped" };
    report = await nextReport().catch(() => withoutServer);
    if (report.phase === "Ready") break;
    show(report);
    if (report.phase !== "Building") await new Promise((resume) => setTimeout(resume, RETRY_MS));
  }
  location.reload();
}

if (matchMedia("(prefers-reduced-motion)").matches) element("film").open = false;
followBuild();
